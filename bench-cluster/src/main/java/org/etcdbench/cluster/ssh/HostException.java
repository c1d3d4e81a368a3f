package org.etcdbench.cluster.ssh;

import org.etcdbench.cluster.ClusterException;

/** Thrown if an operation fails on one host. */
final class HostException extends ClusterException {
  private static final long serialVersionUID = 1L;

  private final String problem;

  HostException(SshHost host, String problem) {
    super(host.name() + ": " + problem);
    this.problem = problem;
  }

  /** The message without the host's name. */
  String problem() {
    return problem;
  }
}
