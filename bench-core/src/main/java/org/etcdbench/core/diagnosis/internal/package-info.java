/** Internal. The known faults of a cluster, and the rules that find them in evidence. */
@NullMarked
package org.etcdbench.core.diagnosis.internal;

import org.jspecify.annotations.NullMarked;
