/** Reads the history of a cluster from Prometheus, or a server with the same API. */
@NullMarked
package org.etcdbench.diagnose.prometheus;

import org.jspecify.annotations.NullMarked;
