/** Units, formats, medians, key ranges, text input and limits for all modules. Internal. */
@NullMarked
package org.etcdbench.core.internal;

import org.jspecify.annotations.NullMarked;
