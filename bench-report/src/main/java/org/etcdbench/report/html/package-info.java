/**
 * Entry points for writing self-contained HTML reports.
 *
 * <p>Internal; classes that were already released remain available.
 */
@NullMarked
package org.etcdbench.report.html;

import org.jspecify.annotations.NullMarked;
