/** Selects what the summary of a trend reports. Internal. */
@NullMarked
package org.etcdbench.report.summary.internal.trend;

import org.jspecify.annotations.NullMarked;
