/** Reads and merges encoded latency histograms. Internal. */
@NullMarked
package org.etcdbench.core.result.internal.histogram;

import org.jspecify.annotations.NullMarked;
