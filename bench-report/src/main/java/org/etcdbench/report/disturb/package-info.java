/**
 * The answers of disturb and storage results and of their comparisons, with their documents and
 * JSON.
 */
@NullMarked
package org.etcdbench.report.disturb;

import org.jspecify.annotations.NullMarked;
