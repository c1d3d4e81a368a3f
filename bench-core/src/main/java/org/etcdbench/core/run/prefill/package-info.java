/** Writes the data that a cluster must hold before it is measured. */
@NullMarked
package org.etcdbench.core.run.prefill;

import org.jspecify.annotations.NullMarked;
