/** The commands {@code diagnose}, {@code logs}, {@code preflight} and {@code capture}. */
@NullMarked
package org.etcdbench.cli.diagnose;

import org.jspecify.annotations.NullMarked;
