/** Matches metrics pages to the members that they describe. */
@NullMarked
package org.etcdbench.core.observe.metrics.internal.match;

import org.jspecify.annotations.NullMarked;
