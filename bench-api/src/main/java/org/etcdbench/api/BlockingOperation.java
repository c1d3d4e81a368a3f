package org.etcdbench.api;

/**
 * Blocking code to benchmark, such as {@code kv.put(key, value).get()}. Each client has its own
 * thread, so the code must be thread-safe. It must wait for its requests; if it does not, it meets
 * no latency target, and the test can be invalid.
 */
@FunctionalInterface
public interface BlockingOperation {
  /**
   * Makes one call. A call that throws counts as an error, and a single {@link AssertionError}
   * makes the test invalid. A call that exceeds the {@code timeout} counts as a timeout, and its
   * thread is interrupted.
   *
   * @param index the number of the call within its run, starting at 0
   */
  void call(long index) throws Exception;

  /** A {@link BlockingOperation} that uses the result of a {@link SetUp}. */
  @FunctionalInterface
  interface WithState<S> {
    /** See {@link BlockingOperation#call}. All clients share the state. */
    void call(S state, long index) throws Exception;
  }
}
