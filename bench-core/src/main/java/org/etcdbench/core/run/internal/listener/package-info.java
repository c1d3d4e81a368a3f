/**
 * Run listeners that combine, buffer or adapt events.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.core.run.internal.listener;

import org.jspecify.annotations.NullMarked;
