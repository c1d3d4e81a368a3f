/** Run listeners that combine, buffer or adapt events. */
@NullMarked
package org.etcdbench.core.run.internal.listener;

import org.jspecify.annotations.NullMarked;
