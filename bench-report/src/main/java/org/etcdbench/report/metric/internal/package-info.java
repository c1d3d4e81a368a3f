/** Decides whether the values of a metric in two results are comparable. Internal. */
@NullMarked
package org.etcdbench.report.metric.internal;

import org.jspecify.annotations.NullMarked;
