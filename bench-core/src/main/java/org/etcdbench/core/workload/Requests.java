package org.etcdbench.core.workload;

import org.jspecify.annotations.Nullable;

/** One client's reusable requests, created lazily for each request type. Not thread-safe. */
public final class Requests {
  private final Workload workload;
  private final @Nullable Request[] kinds;
  private Request last;
  private int kind;

  Requests(Workload workload) {
    this.workload = workload;
    this.kinds = new Request[workload.kinds()];
    this.last = workload.kind(0).newRequest();
    this.kinds[0] = last;
  }

  /**
   * Builds the request for an index. The previous request must have completed. Allocates only for
   * the first request of each type.
   *
   * @param phase the 0-based phase of the load
   */
  public Request next(long index, int phase) {
    return workload.next(this, index, phase);
  }

  /** Fills the request of the given type with the given key number. */
  Request fill(int ofKind, long index, long number) {
    kind = ofKind;
    Workload source = workload.kind(ofKind);
    Request request = kinds[ofKind];
    if (request == null) {
      request = source.newRequest();
      kinds[ofKind] = request;
    }
    source.fill(request, index, number);
    last = request;
    return request;
  }

  /** Returns the most recently built request. */
  public Request last() {
    return last;
  }

  /** Returns the last request's call index in the mix; 0 without a mix. */
  public int kind() {
    return kind;
  }
}
