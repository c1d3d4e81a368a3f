/** Helpers for lists, texts and results that all other layers share. Internal. */
@NullMarked
package org.etcdbench.report.common.internal;

import org.jspecify.annotations.NullMarked;
