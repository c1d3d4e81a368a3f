/** Options that are shared by several groups of commands. */
@NullMarked
package org.etcdbench.cli.options;

import org.jspecify.annotations.NullMarked;
