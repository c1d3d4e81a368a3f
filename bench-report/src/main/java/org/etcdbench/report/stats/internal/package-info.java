/** Statistical methods that the gate and the trend share. Internal. */
@NullMarked
package org.etcdbench.report.stats.internal;

import org.jspecify.annotations.NullMarked;
