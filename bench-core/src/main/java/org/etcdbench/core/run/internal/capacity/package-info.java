/**
 * Runs the trials of a capacity search on a cluster.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.core.run.internal.capacity;

import org.jspecify.annotations.NullMarked;
