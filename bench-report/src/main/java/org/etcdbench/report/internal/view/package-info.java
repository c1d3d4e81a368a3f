/** Builds one document for each kind of result. Internal. */
@NullMarked
package org.etcdbench.report.internal.view;

import org.jspecify.annotations.NullMarked;
