/**
 * Checks whether the cluster, disk, network and load generator are ready for a benchmark. Each
 * check runs independently and reports what it found, the limit it applied and the source of that
 * limit.
 *
 * <p>Must not depend on profiles, load, saved results or how checks are printed.
 */
@NullMarked
package org.etcdbench.diagnose.preflight;

import org.jspecify.annotations.NullMarked;
