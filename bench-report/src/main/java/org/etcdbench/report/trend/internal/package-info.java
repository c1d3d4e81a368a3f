/** Pairs the results of a trend, and finds between which results a change began. Internal. */
@NullMarked
package org.etcdbench.report.trend.internal;

import org.jspecify.annotations.NullMarked;
