/** The first screen of a run's report. Internal. */
@NullMarked
package org.etcdbench.report.internal.view.summary;

import org.jspecify.annotations.NullMarked;
