/**
 * Writes a result as JMH does: its JSON file and its text table.
 *
 * <p>Must not depend on the other formats.
 *
 * <p>Internal.
 */
@NullMarked
package org.etcdbench.report.format.jmh;

import org.jspecify.annotations.NullMarked;
