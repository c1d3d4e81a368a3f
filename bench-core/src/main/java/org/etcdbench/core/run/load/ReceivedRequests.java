package org.etcdbench.core.run.load;

/**
 * The requests that the members received for the measured calls of custom code.
 *
 * @param requests those of the code, and of any other client except etcd-bench itself
 * @param ofOthers a generous estimate of how many of them other clients sent
 */
public record ReceivedRequests(long calls, long requests, long ofOthers) {

  /** The requests that other clients cannot account for. */
  public long ofCode() {
    return Math.max(0, requests - ofOthers);
  }

  /** Whether the code sent a request for at least half of its calls. */
  public boolean forHalfOfCalls() {
    return calls > 0 && 2 * ofCode() >= calls;
  }
}
