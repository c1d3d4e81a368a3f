/** Reads evidence about a cluster from files, its members and Prometheus. */
@NullMarked
package org.etcdbench.diagnose.evidence;

import org.jspecify.annotations.NullMarked;
