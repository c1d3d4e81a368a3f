package org.etcdbench.jmh.paired;

import java.io.IOException;

/** A client under test. Not thread-safe. */
interface Peer extends AutoCloseable {

  String name();

  /** Warms up the client before the first round. Native programs need no warm-up. */
  default void prepare(TestBed bed) throws IOException, InterruptedException {}

  /** The number of requests abandoned at shutdown, which the member counts as failed. */
  default int abandonedRequests(Cell cell) {
    return 0;
  }

  /**
   * Measures one cell.
   *
   * @throws IOException if the client fails or its output cannot be parsed
   */
  Sample measure(TestBed bed, Cell cell, Lengths lengths) throws IOException, InterruptedException;

  /** Stops a client whose process outlives a measurement. */
  @Override
  default void close() {}
}
