/** Tells which undecided results deserve attention. Internal. */
@NullMarked
package org.etcdbench.report.gate.internal;

import org.jspecify.annotations.NullMarked;
