/**
 * Searches for the highest rate that meets a latency target: decides which rate to try next and
 * what each trial proves, and runs the trials on a cluster. The entry point is {@link
 * org.etcdbench.core.capacity.CapacityBenchmark}.
 *
 * <p>The decisions of a {@code Search} must not depend on members, threads or clocks, so that it
 * can also run in virtual time.
 */
@NullMarked
package org.etcdbench.core.capacity;

import org.jspecify.annotations.NullMarked;
