/** The detail sections of a result or a comparison. Internal. */
@NullMarked
package org.etcdbench.report.internal.view.run;

import org.jspecify.annotations.NullMarked;
