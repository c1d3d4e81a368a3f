/**
 * Lease, lock, election and STM operations as requests of a load: which calls make up a request,
 * which part of its time is measured, and whether etcd upheld its guarantees. The entry point is
 * {@link org.etcdbench.core.load.coordination.CoordinatedDriver}.
 *
 * <p>Must not depend on the load or on how its measurements are evaluated.
 */
@NullMarked
package org.etcdbench.core.load.coordination;

import org.jspecify.annotations.NullMarked;
