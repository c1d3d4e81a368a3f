/** The partial results of a running load, and how its final ones are built. Internal. */
@NullMarked
package org.etcdbench.core.load.internal;

import org.jspecify.annotations.NullMarked;
