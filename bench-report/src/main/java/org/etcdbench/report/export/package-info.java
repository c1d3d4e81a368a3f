/** Writes results in formats that other tools read, and recognizes earlier outputs. */
@NullMarked
package org.etcdbench.report.export;

import org.jspecify.annotations.NullMarked;
