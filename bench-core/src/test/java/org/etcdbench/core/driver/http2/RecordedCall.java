package org.etcdbench.core.driver.http2;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/** A call that records its outcomes as text. */
final class RecordedCall extends UnaryCall {
  private final List<String> ends = new ArrayList<>();
  private Runnable whenFailed = () -> {};

  static RecordedCall put(int valueBytes) {
    RecordedCall call = new RecordedCall();
    byte[] value = new byte[valueBytes];
    for (int i = 0; i < valueBytes; i++) {
      value[i] = (byte) i;
    }
    call.ask(RequestShape.put(3, valueBytes), new byte[] {'k', 'e', 'y'}, value);
    return call;
  }

  static RecordedCall range() {
    RecordedCall call = new RecordedCall();
    call.ask(RequestShape.range(3, true), new byte[] {'k', 'e', 'y'}, new byte[0]);
    return call;
  }

  /** Prepares a finished call for another request, as a pool does. */
  RecordedCall reused() {
    ask(shape(), key(), value());
    return this;
  }

  RecordedCall whenFailed(Runnable action) {
    whenFailed = action;
    return this;
  }

  @Override
  protected void succeeded(boolean found) {
    ends.add(found ? "found" : "ok");
  }

  @Override
  protected void failed(Status status) {
    Throwable cause = status.getCause();
    ends.add(
        status.getCode()
            + ": "
            + status.getDescription()
            + (cause == null ? "" : ", " + cause.getMessage()));
    whenFailed.run();
  }

  /** The reported outcomes; empty while the call is pending. */
  List<String> ends() {
    return ends;
  }
}
