/** The documents of disturb and storage results. Internal. */
@NullMarked
package org.etcdbench.report.internal.view.disturb;

import org.jspecify.annotations.NullMarked;
