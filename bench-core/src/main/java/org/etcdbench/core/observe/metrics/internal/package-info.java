/**
 * Fetches pages from the HTTP endpoints of members.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.core.observe.metrics.internal;

import org.jspecify.annotations.NullMarked;
