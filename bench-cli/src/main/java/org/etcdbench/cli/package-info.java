/**
 * The command line. It parses options, makes one call and returns an exit code. It connects
 * profiles to runs, and results to reports.
 *
 * <p>Must not measure or calculate anything itself.
 *
 * <p>Internal; classes that have already been released remain available.
 */
@NullMarked
package org.etcdbench.cli;

import org.jspecify.annotations.NullMarked;
