/**
 * Writes a document for a terminal, as Markdown or as HTML, and has the writers of JSON, JUnit XML
 * and etcdctl's tables.
 *
 * <p>Output is the same in every locale, and lines end in {@code \n}.
 */
@NullMarked
package org.etcdbench.report.write;

import org.jspecify.annotations.NullMarked;
