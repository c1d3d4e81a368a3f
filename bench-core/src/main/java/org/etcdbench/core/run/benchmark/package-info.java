/**
 * Executes a plan of tests: estimates its duration, orders the runs, assigns their clusters, and
 * replaces spoiled runs. The entry point is {@link org.etcdbench.core.run.benchmark.Benchmark}.
 */
@NullMarked
package org.etcdbench.core.run.benchmark;

import org.jspecify.annotations.NullMarked;
