/**
 * Builds a profile that imitates the workload of a running cluster. It reads the cluster's keys,
 * writes and request counters through one member, and marks each value in the profile as measured,
 * sampled or assumed. The entry point is {@link org.etcdbench.diagnose.capture.Capture}.
 *
 * <p>Writes nothing to the cluster, and never reveals more than the first two levels of a key.
 */
@NullMarked
package org.etcdbench.diagnose.capture;

import org.jspecify.annotations.NullMarked;
