/** Reads and merges encoded latency histograms. */
@NullMarked
package org.etcdbench.core.result.histogram;

import org.jspecify.annotations.NullMarked;
