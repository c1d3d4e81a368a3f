/**
 * The process environment of a command: streams, prompts and exit codes. Prints documents to a
 * terminal or a pipe, and keeps a live display at the bottom of a terminal.
 */
@NullMarked
package org.etcdbench.cli.console;

import org.jspecify.annotations.NullMarked;
