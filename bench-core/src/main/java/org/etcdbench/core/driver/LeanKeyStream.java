package org.etcdbench.core.driver;

import io.grpc.Status;
import org.etcdbench.cluster.grpc.AccessFailures;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.calls.KeyStream;
import org.etcdbench.core.driver.http2.PinnedChannel;
import org.etcdbench.core.driver.http2.RequestShape;
import org.etcdbench.core.driver.http2.WatchCall;
import org.etcdbench.core.workload.WriteMark;

/** The lean driver's call for a {@link KeyStream}. */
final class LeanKeyStream extends WatchCall {
  private final KeyStream stream;
  private final Endpoint endpoint;
  private final Access access;

  LeanKeyStream(KeyStream stream, Endpoint endpoint, Access access) {
    super(
        stream.watchers(),
        RequestShape.watchKey(stream.keyBytes(), 0, stream.prevKv()),
        WriteMark.BYTES);
    this.stream = stream;
    this.endpoint = endpoint;
    this.access = access;
  }

  /** Must be called on the channel's loop. */
  void openOn(PinnedChannel channel) {
    askWith(stream.requesting(0));
    channel.submitWithoutDeadline(this);
  }

  @Override
  protected void created(int watchers) {
    stream.confirmed();
    if (watchers < stream.watchers()) {
      askWith(stream.requesting(watchers));
    }
  }

  @Override
  protected void written(int watcher, long revision, byte[] value) {
    stream.received(watcher, revision, value);
  }

  @Override
  protected void failed(Status status) {
    stream.ended(AccessFailures.reason(endpoint, access, status));
  }
}
