/**
 * Prints documents to a terminal or a pipe, and keeps a live display at the bottom of a terminal.
 */
@NullMarked
package org.etcdbench.cli.console.internal;

import org.jspecify.annotations.NullMarked;
