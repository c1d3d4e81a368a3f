/**
 * Summarizes a result for all output formats: the answer in one sentence, its confidence, one row
 * of figures for each test, and the caveats.
 *
 * <p>Must not depend on line width or on any format.
 */
@NullMarked
package org.etcdbench.report.summary;

import org.jspecify.annotations.NullMarked;
