/**
 * Table content shared by all formats: the rows of a comparison with their measurements, and
 * columns with their descriptions and units.
 *
 * <p>Must not depend on a table layout or an output format.
 */
@NullMarked
package org.etcdbench.report.table;

import org.jspecify.annotations.NullMarked;
