/**
 * For users: benchmarks beside unit tests, by {@link org.etcdbench.junit.EtcdBench}. Knows {@code
 * org.etcdbench.api} and JUnit Jupiter alone.
 */
@NullMarked
package org.etcdbench.junit;

import org.jspecify.annotations.NullMarked;
