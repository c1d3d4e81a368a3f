/** The JSON that the page and the machine-readable formats share. Internal. */
@NullMarked
package org.etcdbench.report.internal.json;

import org.jspecify.annotations.NullMarked;
