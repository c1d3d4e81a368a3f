/** Drives simulated nodes and pods through a real Kubernetes API server. */
@NullMarked
package org.etcdbench.jmh.kubernetes;

import org.jspecify.annotations.NullMarked;
