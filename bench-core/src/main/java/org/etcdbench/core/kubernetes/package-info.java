/**
 * Imitates Kubernetes API servers: their conditional writes, and their requests in the background.
 *
 * <p>Internal: public only so that the run package can use it.
 */
@NullMarked
package org.etcdbench.core.kubernetes;

import org.jspecify.annotations.NullMarked;
