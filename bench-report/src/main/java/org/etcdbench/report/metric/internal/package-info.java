/** Knows under which conditions a metric can be compared. Internal. */
@NullMarked
package org.etcdbench.report.metric.internal;

import org.jspecify.annotations.NullMarked;
