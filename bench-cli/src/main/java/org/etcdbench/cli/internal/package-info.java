/**
 * Helpers that the commands share.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.cli.internal;

import org.jspecify.annotations.NullMarked;
