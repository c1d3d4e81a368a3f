/**
 * Writes documents in formats that other tools read: JUnit XML, Markdown and JSON.
 *
 * <p>Output is the same in every locale, and lines end in {@code \n}. Must not depend on results:
 * the caller supplies the content.
 */
@NullMarked
package org.etcdbench.report.text;

import org.jspecify.annotations.NullMarked;
