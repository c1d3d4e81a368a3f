/** Applies or observes cluster changes under load, and measures their impact. */
@NullMarked
package org.etcdbench.core.run.internal.disturb;

import org.jspecify.annotations.NullMarked;
