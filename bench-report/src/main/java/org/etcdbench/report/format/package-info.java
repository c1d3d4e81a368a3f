/**
 * Writes a result for people and for other tools. Each format is a {@link
 * org.etcdbench.report.format.ReportFormat}, looked up by name in {@link
 * org.etcdbench.report.format.ReportFormats}.
 *
 * <p>Output is the same in every locale, and lines end in {@code \n}. Must not know where the
 * output goes, and must not compute statistics.
 */
@NullMarked
package org.etcdbench.report.format;

import org.jspecify.annotations.NullMarked;
