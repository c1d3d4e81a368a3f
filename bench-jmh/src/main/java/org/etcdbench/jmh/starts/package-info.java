/**
 * Measures the false alarm rate of the gate: repeats the same run many times and compares each
 * result with the earlier ones.
 */
@NullMarked
package org.etcdbench.jmh.starts;

import org.jspecify.annotations.NullMarked;
