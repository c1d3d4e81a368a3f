/**
 * Writes the data that a cluster must hold before it is measured.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.core.run.internal.prefill;

import org.jspecify.annotations.NullMarked;
