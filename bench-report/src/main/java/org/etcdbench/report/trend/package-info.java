/**
 * Detects changes across many results, using E-divisive with a t-test on the logarithms of the
 * scores. There is one series per test and metric, annotated with environment changes. Also has the
 * document and the files of a trend.
 *
 * <p>Must not know where results are stored.
 */
@NullMarked
package org.etcdbench.report.trend;

import org.jspecify.annotations.NullMarked;
