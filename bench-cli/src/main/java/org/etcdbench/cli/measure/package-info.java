/** The commands {@code run}, {@code capacity} and {@code disturb}, and their progress output. */
@NullMarked
package org.etcdbench.cli.measure;

import org.jspecify.annotations.NullMarked;
