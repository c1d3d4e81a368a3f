/**
 * Runs etcd-bench's drivers and other clients in separate processes against one cluster, so that
 * the cost of each client is a ratio that does not depend on the machine. Also measures the
 * launcher's startup time.
 *
 * <p>Must not depend on JMH. It knows only how to start a client and how to read its output.
 */
@NullMarked
package org.etcdbench.jmh.paired;

import org.jspecify.annotations.NullMarked;
