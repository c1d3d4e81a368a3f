/** Units, number formats, text input and shared limits for all modules. Internal. */
@NullMarked
package org.etcdbench.core.internal;

import org.jspecify.annotations.NullMarked;
