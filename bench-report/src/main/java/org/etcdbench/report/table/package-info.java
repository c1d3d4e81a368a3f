/**
 * What tables of a result are made of, once for all who write them: the rows of a comparison with
 * what was measured of them, and columns that say what they show and in which unit.
 *
 * <p>Must not know how a table is laid out, nor any format.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.report.table;

import org.jspecify.annotations.NullMarked;
