/** The document model that every report for people is built from. */
@NullMarked
package org.etcdbench.report.doc;

import org.jspecify.annotations.NullMarked;
