/** The document model that every report for people is built from. Internal. */
@NullMarked
package org.etcdbench.report.internal.doc;

import org.jspecify.annotations.NullMarked;
