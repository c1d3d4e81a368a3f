/**
 * Decides whether a result is worse than its baseline by a statistically significant amount that
 * exceeds the tolerance.
 *
 * <p>Must not know how the decision is printed or which exit code it maps to.
 */
@NullMarked
package org.etcdbench.report.gate;

import org.jspecify.annotations.NullMarked;
