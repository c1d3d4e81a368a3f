/**
 * Draws conclusions from capacity answers: which size suffices, and how to decide an open check.
 * Internal.
 */
@NullMarked
package org.etcdbench.report.summary.internal.capacity;

import org.jspecify.annotations.NullMarked;
