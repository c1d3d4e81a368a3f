/** Internal. Puts the faults and causes of a log analysis into words, and ranks them. */
@NullMarked
package org.etcdbench.report.summary.internal.logs;

import org.jspecify.annotations.NullMarked;
