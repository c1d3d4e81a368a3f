/**
 * Builds a profile that imitates the workload of a running cluster. It reads the cluster's keys,
 * writes and request counters, and marks each value in the profile as measured, sampled or assumed.
 * The entry point is {@link org.etcdbench.core.capture.Capture}.
 *
 * <p>Must not depend on gRPC, on how load is generated or on what reads the profile. Never reveals
 * more than the first two levels of a key.
 */
@NullMarked
package org.etcdbench.core.capture;

import org.jspecify.annotations.NullMarked;
