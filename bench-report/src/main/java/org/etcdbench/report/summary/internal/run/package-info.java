/** Titles, sentences and estimates for the summary of a run. Internal. */
@NullMarked
package org.etcdbench.report.summary.internal.run;

import org.jspecify.annotations.NullMarked;
