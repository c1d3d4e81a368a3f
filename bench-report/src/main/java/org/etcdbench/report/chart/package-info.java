/**
 * Draws values as SVG. The same input produces the same bytes on every platform. Charts are
 * readable without style sheets or scripts, in print, and with a screen reader.
 *
 * <p>Must not depend on results, metrics or HTML pages, or know what a value means.
 */
@NullMarked
package org.etcdbench.report.chart;

import org.jspecify.annotations.NullMarked;
