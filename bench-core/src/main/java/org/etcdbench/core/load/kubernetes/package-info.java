/**
 * Imitates Kubernetes API servers: their conditional writes, and their requests in the background.
 */
@NullMarked
package org.etcdbench.core.load.kubernetes;

import org.jspecify.annotations.NullMarked;
