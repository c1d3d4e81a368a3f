/** Runs the trials of a capacity search on a cluster. */
@NullMarked
package org.etcdbench.core.run.internal.capacity;

import org.jspecify.annotations.NullMarked;
