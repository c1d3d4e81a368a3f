/**
 * Reads the log entries that managed members wrote during a measurement, after the measurement
 * ends. etcd logs in JSON, so this package may use Jackson.
 *
 * <p>Must not depend on the load, its driver or how the events affect a result.
 *
 * <p>Internal; API that was already released remains available.
 */
@NullMarked
package org.etcdbench.core.observe.logs;

import org.jspecify.annotations.NullMarked;
