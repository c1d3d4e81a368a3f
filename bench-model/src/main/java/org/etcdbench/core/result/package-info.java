/**
 * Immutable records for a benchmark result and its verdicts. The {@code store} subpackage saves
 * them to disk.
 *
 * <p>The library returns some of these types. Their accessors are supported, but their constructors
 * and other methods are not.
 */
// Must not depend on how results are measured: no cluster, driver, clock or threads.
@NullMarked
package org.etcdbench.core.result;

import org.jspecify.annotations.NullMarked;
