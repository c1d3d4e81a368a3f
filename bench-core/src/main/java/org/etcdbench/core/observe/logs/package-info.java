/**
 * Reads etcd's logs: the entries that managed members wrote during a measurement, and the logs that
 * users bring.
 *
 * <p>Must not depend on the load, its driver, {@code core.diagnosis} or how the events affect a
 * result.
 */
@NullMarked
package org.etcdbench.core.observe.logs;

import org.jspecify.annotations.NullMarked;
