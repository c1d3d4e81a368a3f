/** Calculations on results that other packages share. Not part of the API. */
@NullMarked
package org.etcdbench.core.result.internal;

import org.jspecify.annotations.NullMarked;
