/**
 * The command line. It parses options, makes one call and returns an exit code. It connects
 * profiles to runs, and results to reports.
 *
 * <p>Must not measure or calculate anything itself.
 */
@NullMarked
package org.etcdbench.cli;

import org.jspecify.annotations.NullMarked;
