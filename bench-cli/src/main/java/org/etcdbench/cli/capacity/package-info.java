/** The command {@code capacity}, and the progress of its searches. */
@NullMarked
package org.etcdbench.cli.capacity;

import org.jspecify.annotations.NullMarked;
