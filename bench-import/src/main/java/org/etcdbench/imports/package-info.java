/**
 * Converts the output of other benchmark tools and manually maintained tables into result rows.
 * Parses each format, records which values the format does not provide, and checks the measurements
 * against Little's law.
 *
 * <p>Must not access files or a clock, or depend on how rows are printed.
 */
@NullMarked
package org.etcdbench.imports;

import org.jspecify.annotations.NullMarked;
