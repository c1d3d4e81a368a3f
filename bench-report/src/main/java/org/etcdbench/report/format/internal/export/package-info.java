/** Writes results in formats that other tools read, and recognizes earlier outputs. Internal. */
@NullMarked
package org.etcdbench.report.format.internal.export;

import org.jspecify.annotations.NullMarked;
