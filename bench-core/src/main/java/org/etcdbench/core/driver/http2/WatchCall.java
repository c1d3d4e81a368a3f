package org.etcdbench.core.driver.http2;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * A watch stream. The transport treats it as a call whose response continues until either side
 * closes the stream.
 */
public abstract class WatchCall extends UnaryCall {
  private static final byte[] NONE = {};
  private static final Status ENDED =
      Status.UNAVAILABLE.withDescription("the member closed the watch stream");

  private final byte[] beginning;

  /** The member's watch IDs, by watcher index. */
  private final long[] ids;

  private int created;
  private boolean finished;

  private final WatchResponses responses =
      new WatchResponses(
          new WatchResponses.Receiver() {
            @Override
            public void created(long watchId) {
              if (created < ids.length) {
                ids[created++] = watchId;
                WatchCall.this.created(created);
              }
            }

            @Override
            public void written(
                long watchId, long revision, ByteBuf in, int valueAt, int valueLength) {
              if (valueLength >= beginning.length) {
                in.getBytes(valueAt, beginning);
                WatchCall.this.written(watcher(watchId), revision, beginning);
              }
            }

            @Override
            public void deleted() {
              WatchCall.this.deleted();
            }
          });

  /**
   * Creates an unopened stream.
   *
   * @param requests the create requests; see {@link RequestShape#watch}
   * @param beginningBytes the number of leading value bytes to deliver; shorter values are skipped
   */
  protected WatchCall(int watchers, RequestShape requests, int beginningBytes) {
    this.ids = new long[watchers];
    this.beginning = new byte[beginningBytes];
    ask(requests, NONE, NONE);
  }

  private int watcher(long id) {
    // Fast path: etcd assigns IDs from 0, but other servers may not.
    if (id >= 0 && id < created && ids[(int) id] == id) {
      return (int) id;
    }
    for (int i = 0; i < created; i++) {
      if (ids[i] == id) {
        return i;
      }
    }
    return 0;
  }

  /** Called for each confirmed watcher, with the total so far. */
  protected abstract void created(int watchers);

  /**
   * Called when a watcher receives a put event.
   *
   * @param watcher the zero-based watcher index
   * @param value the leading bytes of the value; overwritten by the next event
   */
  protected abstract void written(int watcher, long revision, byte[] value);

  /** Called when any watcher receives a delete event. */
  protected void deleted() {}

  /** Cancels the stream from one of its callbacks. {@link #failed} is called afterwards. */
  protected final void finish() {
    finished = true;
  }

  @Override
  protected final void succeeded(boolean found) {
    failed(ENDED);
  }

  @Override
  final Status finalStatus(Status trailers) {
    return trailers.isOk() ? ENDED : trailers;
  }

  @Override
  final @Nullable Status read(ByteBuf in, int at, int length) {
    Status over = responses.read(in, at, length);
    return finished ? Status.CANCELLED : over;
  }
}
