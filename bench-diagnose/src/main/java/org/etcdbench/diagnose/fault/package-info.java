/**
 * The known faults of a cluster, the texts by which etcd reports them, and the size at which a
 * database is near its quota.
 */
@NullMarked
package org.etcdbench.diagnose.fault;

import org.jspecify.annotations.NullMarked;
