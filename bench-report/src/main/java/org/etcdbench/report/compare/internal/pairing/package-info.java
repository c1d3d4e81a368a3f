/**
 * The rules for a pair of rows: which keys must agree, and how their runs relate. Comparisons are
 * built from these. Internal.
 */
@NullMarked
package org.etcdbench.report.compare.internal.pairing;

import org.jspecify.annotations.NullMarked;
