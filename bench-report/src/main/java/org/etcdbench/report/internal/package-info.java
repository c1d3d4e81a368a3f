/** Helpers that summaries and views share. Internal. */
@NullMarked
package org.etcdbench.report.internal;

import org.jspecify.annotations.NullMarked;
