/**
 * Prints documents to a terminal or a pipe.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.cli.console.internal;

import org.jspecify.annotations.NullMarked;
