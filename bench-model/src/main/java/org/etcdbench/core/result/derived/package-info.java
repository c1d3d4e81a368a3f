/** Calculations on results that other packages share. */
@NullMarked
package org.etcdbench.core.result.derived;

import org.jspecify.annotations.NullMarked;
