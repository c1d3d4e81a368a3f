/** Runs one scenario on a cluster, from warm-up to result rows. */
@NullMarked
package org.etcdbench.core.run.scenario;

import org.jspecify.annotations.NullMarked;
