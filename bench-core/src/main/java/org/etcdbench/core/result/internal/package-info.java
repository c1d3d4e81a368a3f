/** Calculations on results that other packages share. Internal. */
@NullMarked
package org.etcdbench.core.result.internal;

import org.jspecify.annotations.NullMarked;
