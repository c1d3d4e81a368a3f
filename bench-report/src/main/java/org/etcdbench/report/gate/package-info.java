/**
 * Decides whether a result is worse than its baseline by a statistically significant amount that
 * exceeds the tolerance. Also has the document, JSON and JUnit report of that decision.
 *
 * <p>Must not know which exit code a decision maps to.
 */
@NullMarked
package org.etcdbench.report.gate;

import org.jspecify.annotations.NullMarked;
