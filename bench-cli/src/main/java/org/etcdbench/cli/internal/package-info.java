/** Helpers that the commands share. */
@NullMarked
package org.etcdbench.cli.internal;

import org.jspecify.annotations.NullMarked;
