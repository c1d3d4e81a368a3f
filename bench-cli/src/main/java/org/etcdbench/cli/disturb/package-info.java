/** The command {@code disturb}. */
@NullMarked
package org.etcdbench.cli.disturb;

import org.jspecify.annotations.NullMarked;
