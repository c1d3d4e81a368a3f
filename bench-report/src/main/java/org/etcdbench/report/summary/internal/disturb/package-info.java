/** Sentences for the summary of a disturb result. Internal. */
@NullMarked
package org.etcdbench.report.summary.internal.disturb;

import org.jspecify.annotations.NullMarked;
