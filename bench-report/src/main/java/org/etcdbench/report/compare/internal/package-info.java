/** Decides which rows are compared with each other, and why others are not. Internal. */
@NullMarked
package org.etcdbench.report.compare.internal;

import org.jspecify.annotations.NullMarked;
