/** Makes text safe for terminals. Internal. */
@NullMarked
package org.etcdbench.report.text.internal;

import org.jspecify.annotations.NullMarked;
