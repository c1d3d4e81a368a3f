/** The first screen of a run's report. */
@NullMarked
package org.etcdbench.report.view;

import org.jspecify.annotations.NullMarked;
