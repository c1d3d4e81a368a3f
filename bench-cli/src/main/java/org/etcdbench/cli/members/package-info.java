/**
 * The commands that inspect or manage members: {@code cluster}, {@code preflight} and {@code
 * capture}.
 */
@NullMarked
package org.etcdbench.cli.members;

import org.jspecify.annotations.NullMarked;
