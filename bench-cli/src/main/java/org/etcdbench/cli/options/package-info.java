/**
 * Options that are shared by several groups of commands.
 *
 * <p>Internal.
 */
@NullMarked
package org.etcdbench.cli.options;

import org.jspecify.annotations.NullMarked;
