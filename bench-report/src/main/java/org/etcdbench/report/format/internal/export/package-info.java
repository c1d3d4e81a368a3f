/** Writes results in formats that other tools read. Internal. */
@NullMarked
package org.etcdbench.report.format.internal.export;

import org.jspecify.annotations.NullMarked;
