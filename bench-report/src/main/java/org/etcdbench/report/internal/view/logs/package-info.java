/** The document of a log analysis. Internal. */
@NullMarked
package org.etcdbench.report.internal.view.logs;

import org.jspecify.annotations.NullMarked;
