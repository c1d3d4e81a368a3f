/** Units, number formats and text input for all modules. Internal. */
@NullMarked
package org.etcdbench.core.internal;

import org.jspecify.annotations.NullMarked;
