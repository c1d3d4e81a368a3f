/**
 * JMH benchmarks of the load generator's components: time, allocation and CPU time per request.
 *
 * <p>Accesses the engine only through {@link org.etcdbench.jmh.EngineAccess}.
 */
@NullMarked
package org.etcdbench.jmh;

import org.jspecify.annotations.NullMarked;
