/** Helpers for lists, texts, ratios and results that all other packages of the reports share. */
@NullMarked
package org.etcdbench.report.util;

import org.jspecify.annotations.NullMarked;
