/** Fetches pages from the HTTP endpoints of members. */
@NullMarked
package org.etcdbench.core.observe.metrics.internal;

import org.jspecify.annotations.NullMarked;
