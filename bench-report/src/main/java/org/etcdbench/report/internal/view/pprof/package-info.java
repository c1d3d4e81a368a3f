/** Compares the CPU and heap profiles of two results. */
@NullMarked
package org.etcdbench.report.internal.view.pprof;

import org.jspecify.annotations.NullMarked;
