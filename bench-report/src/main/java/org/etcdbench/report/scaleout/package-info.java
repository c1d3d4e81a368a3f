/**
 * Predicts what a change of membership would do to writes, checks earlier predictions, and has
 * their documents and JSON. The model of a quorum is in {@code core.result.member}, because the
 * preflight uses it too.
 */
@NullMarked
package org.etcdbench.report.scaleout;

import org.jspecify.annotations.NullMarked;
