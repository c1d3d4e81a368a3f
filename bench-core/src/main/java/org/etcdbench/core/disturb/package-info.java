/**
 * Applies or observes changes of a cluster under load, and computes their impact from the recorded
 * requests. The entry points are {@link org.etcdbench.core.disturb.DisturbBenchmark} and {@link
 * org.etcdbench.core.disturb.ObserveBenchmark}.
 */
@NullMarked
package org.etcdbench.core.disturb;

import org.jspecify.annotations.NullMarked;
