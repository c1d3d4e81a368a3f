/** Builds the help of a command, and writes it for the terminal. */
@NullMarked
package org.etcdbench.cli.help;

import org.jspecify.annotations.NullMarked;
