/** The detail sections of a result or a comparison. */
@NullMarked
package org.etcdbench.report.view.detail;

import org.jspecify.annotations.NullMarked;
