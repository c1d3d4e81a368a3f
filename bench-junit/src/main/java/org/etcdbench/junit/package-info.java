/** Runs benchmarks in JUnit tests, with the annotation {@link org.etcdbench.junit.EtcdBench}. */
// Depends only on org.etcdbench.api and JUnit Jupiter.
@NullMarked
package org.etcdbench.junit;

import org.jspecify.annotations.NullMarked;
