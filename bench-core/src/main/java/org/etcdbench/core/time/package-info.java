/**
 * Provides the clock and sleeping as one injectable dependency, so that other code can be tested
 * without real delays.
 *
 * <p>This is the lowest layer of core and must not depend on any other part of it.
 */
@NullMarked
package org.etcdbench.core.time;

import org.jspecify.annotations.NullMarked;
