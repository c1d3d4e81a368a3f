/**
 * Lays out text for a terminal: aligned grids, line wrapping, colours and sparklines.
 *
 * <p>Must not depend on results or on any format.
 */
@NullMarked
package org.etcdbench.report.format.terminal;

import org.jspecify.annotations.NullMarked;
