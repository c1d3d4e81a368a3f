/**
 * Examines a cluster for a load, and records and cleans up the keys and leases that it leaves.
 * Internal.
 */
@NullMarked
package org.etcdbench.core.cluster.internal;

import org.jspecify.annotations.NullMarked;
