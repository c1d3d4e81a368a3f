/**
 * Compares the CPU and heap profiles of two results.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.report.internal.view.pprof;

import org.jspecify.annotations.NullMarked;
