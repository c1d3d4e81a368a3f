/**
 * Parses the lines of etcd's log, and counts the events that managed members wrote during a
 * measurement. The analysis of the logs that users bring builds on it.
 *
 * <p>Must not depend on the load, or on how the events affect a result.
 */
@NullMarked
package org.etcdbench.core.observe.log;

import org.jspecify.annotations.NullMarked;
