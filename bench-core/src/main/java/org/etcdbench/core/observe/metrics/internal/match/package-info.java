/**
 * Matches metrics pages to the members that they describe.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.core.observe.metrics.internal.match;

import org.jspecify.annotations.NullMarked;
