/** Writes a document for a terminal, as Markdown or as HTML. Internal. */
@NullMarked
package org.etcdbench.report.internal.write;

import org.jspecify.annotations.NullMarked;
