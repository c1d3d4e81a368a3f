package org.etcdbench.core.driver.truth;

/**
 * The server's timestamps for one request.
 *
 * @param number the zero-based request number under the current program
 * @param readNs when the server read the last byte
 * @param startNs the start of the delay
 * @param dueNs when the response was due
 * @param answeredNs taken just before the socket write, so no client saw the response earlier
 */
public record Exchange(long number, long readNs, long startNs, long dueNs, long answeredNs) {

  /** The time from reading the request to responding. */
  public long heldNs() {
    return answeredNs - readNs;
  }

  /** The time from the start of the delay to responding. */
  public long takenNs() {
    return answeredNs - startNs;
  }

  /** How late the response was; never negative. */
  public long lateNs() {
    return answeredNs - dueNs;
  }
}
