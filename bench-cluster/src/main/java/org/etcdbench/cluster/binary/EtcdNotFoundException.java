package org.etcdbench.cluster.binary;

/**
 * Thrown if no usable etcd binary is found. The message lists the sources tried and the possible
 * fixes, and may span several lines.
 */
public final class EtcdNotFoundException extends Exception {
  private static final long serialVersionUID = 1L;

  EtcdNotFoundException(String message) {
    super(message);
  }
}
