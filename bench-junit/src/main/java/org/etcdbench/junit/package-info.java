/**
 * For users: run benchmarks alongside unit tests with {@link org.etcdbench.junit.EtcdBench}. This
 * package depends only on {@code org.etcdbench.api} and JUnit Jupiter.
 */
@NullMarked
package org.etcdbench.junit;

import org.jspecify.annotations.NullMarked;
