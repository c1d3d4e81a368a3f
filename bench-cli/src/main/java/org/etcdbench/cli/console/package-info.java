/**
 * Streams, prompts, exit codes and everything else that a command gets from its process.
 *
 * <p>Internal.
 */
@NullMarked
package org.etcdbench.cli.console;

import org.jspecify.annotations.NullMarked;
