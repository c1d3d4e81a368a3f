package org.etcdbench.core.driver;

import org.etcdbench.cluster.grpc.Endpoint;

/** A connection could not be established; the message names the endpoint and the reason. */
final class ConnectFailedException extends Exception {
  private static final long serialVersionUID = 1L;

  ConnectFailedException(Endpoint endpoint, String reason) {
    super(
        "cannot connect to member " + endpoint.member() + " at " + endpoint.uri() + ": " + reason);
  }

  private ConnectFailedException(String message) {
    super(message);
  }

  /** Creates the exception for watches that could not be established. */
  static ConnectFailedException ofWatch(Endpoint endpoint, String reason) {
    return new ConnectFailedException(
        "cannot watch keys on member "
            + endpoint.member()
            + " at "
            + endpoint.uri()
            + ": "
            + reason);
  }
}
