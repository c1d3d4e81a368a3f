/**
 * The commands that work on saved results: {@code report}, {@code compare}, {@code gate} and {@code
 * trend}.
 */
@NullMarked
package org.etcdbench.cli.results;

import org.jspecify.annotations.NullMarked;
