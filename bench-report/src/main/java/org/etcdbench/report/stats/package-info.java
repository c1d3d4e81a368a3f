/**
 * Statistics for small samples: JMH's mean, error and percentiles (bit for bit), the t-interval
 * across runs, and exact rank tests for a difference between two groups of runs.
 *
 * <p>Must not know what the scores measure or how they are printed.
 */
@NullMarked
package org.etcdbench.report.stats;

import org.jspecify.annotations.NullMarked;
