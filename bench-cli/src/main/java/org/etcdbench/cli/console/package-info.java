/** The process environment of a command: streams, prompts, exit codes and related helpers. */
@NullMarked
package org.etcdbench.cli.console;

import org.jspecify.annotations.NullMarked;
