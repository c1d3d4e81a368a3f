package org.etcdbench.diagnose.evidence;

/**
 * Where a command was sent.
 *
 * @param stated whether its prompt shows that. {@code kubectl} and {@code kubeadm} do not name
 *     their cluster, and neither does an error without its command.
 */
record Destination(ReachedCluster cluster, boolean stated) {
  /** Whether a success at the other destination counts here, by the outputs so far. */
  boolean isReachedBy(Destination other) {
    return cluster.isSameAs(other.cluster)
        || (!(stated && other.stated) && !cluster.isSeparateFrom(other.cluster));
  }
}
