/** Guards that stop a load before it harms a cluster or its other clients. */
@NullMarked
package org.etcdbench.core.run.internal.guard;

import org.jspecify.annotations.NullMarked;
