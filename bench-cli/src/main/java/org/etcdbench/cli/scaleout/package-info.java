/** The command {@code predict}, and its measurement of an existing cluster. */
@NullMarked
package org.etcdbench.cli.scaleout;

import org.jspecify.annotations.NullMarked;
