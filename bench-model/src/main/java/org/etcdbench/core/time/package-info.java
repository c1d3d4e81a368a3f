/**
 * Provides the clock and sleeping as one injectable dependency, so that other code can be tested
 * without real delays.
 */
@NullMarked
package org.etcdbench.core.time;

import org.jspecify.annotations.NullMarked;
