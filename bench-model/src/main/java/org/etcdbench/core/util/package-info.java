/** Units, formats, medians, key ranges, limits and the built-in profiles, for all modules. */
@NullMarked
package org.etcdbench.core.util;

import org.jspecify.annotations.NullMarked;
