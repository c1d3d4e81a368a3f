/**
 * Internal. The known faults of a cluster, the texts by which etcd reports them, and the size at
 * which a database is near its quota.
 *
 * <p>Must not depend on {@code core.observe} or {@code core.diagnosis}, which both use it.
 */
@NullMarked
package org.etcdbench.core.fault.internal;

import org.jspecify.annotations.NullMarked;
