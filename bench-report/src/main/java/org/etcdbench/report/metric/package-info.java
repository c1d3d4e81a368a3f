/**
 * Defines the metrics of a measurement. Each metric is one object with a name, unit, direction and
 * extractor, shared by all tables, files and comparisons.
 *
 * <p>Must not know how a metric is printed or compared.
 */
@NullMarked
package org.etcdbench.report.metric;

import org.jspecify.annotations.NullMarked;
