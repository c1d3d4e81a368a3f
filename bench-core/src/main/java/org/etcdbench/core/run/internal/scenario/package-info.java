/**
 * Runs one scenario on a cluster, from warm-up to result rows.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.core.run.internal.scenario;

import org.jspecify.annotations.NullMarked;
