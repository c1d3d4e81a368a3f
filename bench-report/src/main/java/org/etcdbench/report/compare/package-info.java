/**
 * Compares scenarios that differ in exactly one setting, within one result or across several, and
 * reports the size and statistical significance of each difference.
 *
 * <p>Must not know how a comparison is laid out or whether a difference is good.
 */
@NullMarked
package org.etcdbench.report.compare;

import org.jspecify.annotations.NullMarked;
