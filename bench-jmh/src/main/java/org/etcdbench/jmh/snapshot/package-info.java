/** Writes the databases that {@code bench-jmh/snapshot} reads. */
@NullMarked
package org.etcdbench.jmh.snapshot;

import org.jspecify.annotations.NullMarked;
