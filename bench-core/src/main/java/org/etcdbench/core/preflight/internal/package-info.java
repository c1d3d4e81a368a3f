/** Limits that both the preflight and the runner check. Internal. */
@NullMarked
package org.etcdbench.core.preflight.internal;

import org.jspecify.annotations.NullMarked;
