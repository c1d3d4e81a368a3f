/**
 * Works on a finished comparison: joins imported rows, explains omitted ones, and qualifies its
 * ratios. Internal.
 */
@NullMarked
package org.etcdbench.report.compare.internal;

import org.jspecify.annotations.NullMarked;
