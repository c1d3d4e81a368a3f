/**
 * Builds a self-contained HTML report for one result, as plain records that the templates in {@code
 * src/main/jte} render. The page has no logic, makes no network requests, and shows all of its
 * content without scripts or styles.
 *
 * <p>Must not draw charts, compute statistics, or depend on other formats.
 *
 * <p>Internal; classes that were already released remain available.
 */
@NullMarked
package org.etcdbench.report.html;

import org.jspecify.annotations.NullMarked;
