/**
 * Options that several groups of commands share.
 *
 * <p>Internal.
 */
@NullMarked
package org.etcdbench.cli.options;

import org.jspecify.annotations.NullMarked;
