/** Types that the library, the runner and the commands share. */
@NullMarked
package org.etcdbench.api.internal;

import org.jspecify.annotations.NullMarked;
