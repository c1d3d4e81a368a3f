/**
 * Existing clusters, which etcd-bench does not manage: checking that they are fit to be measured,
 * keeping benchmark keys separate from their data, and recovering a database that the load has
 * filled.
 *
 * <p>Must not depend on the load or on managed members.
 */
@NullMarked
package org.etcdbench.cluster.existing;

import org.jspecify.annotations.NullMarked;
