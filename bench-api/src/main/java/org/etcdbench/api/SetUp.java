package org.etcdbench.api;

/**
 * Prepares custom code for a cluster, like a JMH {@code @Setup} method. It runs once for each
 * cluster and combination of parameters, and is not measured.
 */
@FunctionalInterface
public interface SetUp<S> {
  /**
   * Creates the state that each call receives, such as a client. If the state is {@link
   * AutoCloseable}, it is closed before the members stop. An exception ends the benchmark.
   */
  S open(TestContext test) throws Exception;
}
