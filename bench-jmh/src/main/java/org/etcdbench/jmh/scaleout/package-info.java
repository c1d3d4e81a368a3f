/** Checks explanations and predictions of a scale-out against clusters with a known cause. */
@NullMarked
package org.etcdbench.jmh.scaleout;

import org.jspecify.annotations.NullMarked;
