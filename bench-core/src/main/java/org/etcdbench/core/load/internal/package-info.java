/** The partial results of a running load. Internal. */
@NullMarked
package org.etcdbench.core.load.internal;

import org.jspecify.annotations.NullMarked;
