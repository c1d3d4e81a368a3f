/** Internal. Reads evidence about a cluster from files, its members and Prometheus. */
@NullMarked
package org.etcdbench.core.diagnosis.internal.evidence;

import org.jspecify.annotations.NullMarked;
