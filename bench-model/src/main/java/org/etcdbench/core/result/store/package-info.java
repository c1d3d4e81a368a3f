/**
 * Writes and reads the result directory. A {@link org.etcdbench.core.result.BenchResult} is saved
 * as {@code run.json}, and the interval histograms as {@code latency.hlog}. The files are described
 * in {@code docs/reference/result-format.md}.
 */
// This is the only package that handles the JSON format of a result. It must not depend on how
// results are measured or reported: no cluster, driver, clock, threads or tables.
@NullMarked
package org.etcdbench.core.result.store;

import org.jspecify.annotations.NullMarked;
