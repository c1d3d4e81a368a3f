/** The document of a prediction for larger clusters. Internal. */
@NullMarked
package org.etcdbench.report.internal.view.forecast;

import org.jspecify.annotations.NullMarked;
