/** Internal. The report of {@code diagnose}. */
@NullMarked
package org.etcdbench.report.internal.view.diagnosis;

import org.jspecify.annotations.NullMarked;
