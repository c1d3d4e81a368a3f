/**
 * CPU limits on this machine: reads the limits that apply to a process, and assigns each managed
 * member an equal share using the first mechanism that is available. Pinned members get idle cores,
 * which are claimed against other jobs.
 *
 * <p>Must not depend on how a member is started, on the load or on the result.
 */
@NullMarked
package org.etcdbench.cluster.cpu;

import org.jspecify.annotations.NullMarked;
