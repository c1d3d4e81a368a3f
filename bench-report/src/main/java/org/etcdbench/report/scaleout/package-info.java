/**
 * Explains what a change of cluster size did to writes, and predicts what one would do. The model
 * of a quorum is in {@code core.result.member}, because the preflight uses it too.
 */
@NullMarked
package org.etcdbench.report.scaleout;

import org.jspecify.annotations.NullMarked;
