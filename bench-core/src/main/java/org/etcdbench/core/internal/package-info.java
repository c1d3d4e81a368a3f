/** Units and number formats for all modules. Internal. */
@NullMarked
package org.etcdbench.core.internal;

import org.jspecify.annotations.NullMarked;
