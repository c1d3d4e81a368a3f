/** Finds the reasons why a result is partial, invalid or preliminary. Internal. */
@NullMarked
package org.etcdbench.report.summary.internal.status;

import org.jspecify.annotations.NullMarked;
