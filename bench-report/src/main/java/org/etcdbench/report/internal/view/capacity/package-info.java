/** The document of a capacity search. Internal. */
@NullMarked
package org.etcdbench.report.internal.view.capacity;

import org.jspecify.annotations.NullMarked;
