/**
 * Decides whether a result is worse than its baseline by a statistically significant amount that
 * exceeds the tolerance.
 *
 * <p>Must not know how the decision is printed or which exit code it maps to.
 *
 * <p>Internal; classes that were already released remain available.
 */
@NullMarked
package org.etcdbench.report.gate;

import org.jspecify.annotations.NullMarked;
