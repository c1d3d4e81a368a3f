/**
 * Explains how the members of a cluster determined the latency of its writes. Summaries and
 * predictions both build on these measurements.
 */
@NullMarked
package org.etcdbench.report.quorum;

import org.jspecify.annotations.NullMarked;
