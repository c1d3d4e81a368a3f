/**
 * Formats numbers consistently in tables, charts, sentences and pages, in every locale.
 *
 * <p>Must not know what a number measures or where the text goes.
 */
@NullMarked
package org.etcdbench.report.digits;

import org.jspecify.annotations.NullMarked;
