/**
 * The command line: options in, one call, an exit code out. Wires profiles to runs and results to
 * reports.
 *
 * <p>Must not measure or calculate anything itself.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.cli;

import org.jspecify.annotations.NullMarked;
