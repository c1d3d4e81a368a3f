package org.etcdbench.core.scenario;

/** The intensity of a test: a fixed number of clients (closed) or a request rate (open). */
public sealed interface Load permits ClosedLoad, OpenLoad {
  /** The largest number of connections. */
  int MAX_CONNS = 100_000;

  /** gRPC connections, at least 1. */
  int conns();

  /** The load as the tables print it, conns first. */
  String label();
}
