/**
 * Immutable records for a benchmark result and its verdicts. The {@code store} subpackage saves
 * them to disk.
 *
 * <p>For users, together with {@code org.etcdbench.api}.
 */
// Must not depend on how results are measured: no cluster, driver, clock or threads.
@NullMarked
package org.etcdbench.core.result;

import org.jspecify.annotations.NullMarked;
