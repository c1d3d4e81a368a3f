/**
 * Managed clusters on this machine: etcd processes on loopback. Each cluster starts with fresh data
 * and stops when etcd-bench exits, for whatever reason. Also contains the security setup and the
 * readiness check for all managed members on this machine.
 *
 * <p>Must not depend on the origin of the etcd binary, on the load or on the result.
 */
@NullMarked
package org.etcdbench.cluster.local;

import org.jspecify.annotations.NullMarked;
