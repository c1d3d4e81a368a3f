/** The document of a gate decision. Internal. */
@NullMarked
package org.etcdbench.report.internal.view.gate;

import org.jspecify.annotations.NullMarked;
