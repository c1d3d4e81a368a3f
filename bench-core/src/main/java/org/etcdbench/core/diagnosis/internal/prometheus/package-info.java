/** Internal. Reads the history of a cluster from Prometheus, or a server with the same API. */
@NullMarked
package org.etcdbench.core.diagnosis.internal.prometheus;

import org.jspecify.annotations.NullMarked;
