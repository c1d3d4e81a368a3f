/** The command {@code import}. */
@NullMarked
package org.etcdbench.cli.imports;

import org.jspecify.annotations.NullMarked;
