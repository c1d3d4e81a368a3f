/** What a load reports while it is still running. Internal. */
@NullMarked
package org.etcdbench.core.load.internal;

import org.jspecify.annotations.NullMarked;
