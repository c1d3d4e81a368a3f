/**
 * The harness: plans an experiment, generates its load and records the results. The packages {@code
 * access}, {@code result}, {@code scenario}, {@code text}, {@code time}, {@code util} and {@code
 * verdict} are in {@code bench-model}.
 *
 * <p>Must not depend on the command line, reports or a terminal.
 */
@NullMarked
package org.etcdbench.core;

import org.jspecify.annotations.NullMarked;
