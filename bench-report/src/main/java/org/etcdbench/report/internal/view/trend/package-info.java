/** The document of a trend across results. Internal. */
@NullMarked
package org.etcdbench.report.internal.view.trend;

import org.jspecify.annotations.NullMarked;
