package org.etcdbench.core.driver;

import io.grpc.Status;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.driver.http2.UnaryCall;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/** A pooled call that is reused for successive requests. */
final class LeanCall extends UnaryCall {
  private final LeanLoop loop;
  private @Nullable Completion completion;
  private boolean mustFind;
  private boolean mustMiss;

  /** The next entry in the loop's free list. */
  @Nullable LeanCall nextSpare;

  LeanCall(LeanLoop loop) {
    this.loop = loop;
  }

  void ask(Request request, Completion whenDone) {
    completion = whenDone;
    mustMiss = request.operation().mustMiss();
    mustFind = !mustMiss && request.operation().tellsSuccess() && !request.keysMayMiss();
    ask(loop.shapeOf(request), request.key(), request.value());
  }

  /** Returns the call to the pool first, because its completion may submit another request. */
  private @Nullable Completion release() {
    Completion callback = completion;
    completion = null;
    loop.recycle(this);
    return callback;
  }

  @Override
  protected void succeeded(boolean found) {
    boolean missing = mustFind ? !found : mustMiss && found;
    Completion callback = release();
    if (callback == null) {
      return;
    }
    if (missing) {
      callback.failed(Outcome.MISSING_KEY, "the key does not exist");
    } else {
      callback.succeeded();
    }
  }

  @Override
  protected void failed(Status status) {
    loop.failed(sentToken(), status);
    Completion callback = release();
    if (callback != null) {
      callback.failed(GrpcFailures.outcome(status), GrpcFailures.message(status));
    }
  }
}
