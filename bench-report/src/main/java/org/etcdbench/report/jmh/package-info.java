/**
 * Writes a result in JMH's formats: the JSON file and the text table.
 *
 * <p>Must not depend on the other formats.
 */
@NullMarked
package org.etcdbench.report.jmh;

import org.jspecify.annotations.NullMarked;
