/**
 * Turns what a run observed on the members into findings. The checks that need only a stored result
 * are in {@code core.verdict}.
 */
@NullMarked
package org.etcdbench.core.run.checks;

import org.jspecify.annotations.NullMarked;
