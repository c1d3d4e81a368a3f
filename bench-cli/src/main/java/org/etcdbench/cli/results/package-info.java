/**
 * The commands that work on saved results: {@code report}, {@code compare}, {@code gate}, {@code
 * trend} and {@code import}.
 */
@NullMarked
package org.etcdbench.cli.results;

import org.jspecify.annotations.NullMarked;
