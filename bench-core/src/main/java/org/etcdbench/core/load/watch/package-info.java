/**
 * Watchers on the keys of a load: which events they receive, with what latency, and whether every
 * event arrives exactly once and in order. The entry point is {@link
 * org.etcdbench.core.load.watch.Watchers}.
 *
 * <p>Must not depend on how writes are generated or sent, except for the markers in their values,
 * or on how the measurements are evaluated.
 */
@NullMarked
package org.etcdbench.core.load.watch;

import org.jspecify.annotations.NullMarked;
