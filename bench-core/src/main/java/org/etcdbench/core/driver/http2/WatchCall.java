package org.etcdbench.core.driver.http2;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * A stream of watchers. To its connection it is a call like any other, but for its response, which
 * goes on until somebody ends it.
 */
public abstract class WatchCall extends UnaryCall {
  private static final byte[] NONE = {};
  private static final Status ENDED =
      Status.UNAVAILABLE.withDescription("the member closed the watch stream");

  private final byte[] beginning;

  /** By watcher: what the member calls it. */
  private final long[] ids;

  private int created;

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
          });

  /**
   * A stream that is yet to be opened.
   *
   * @param requests for so many watchers, see {@link RequestShape#watch}
   * @param beginningBytes how much of each value is told; writes of shorter ones are not
   */
  protected WatchCall(int watchers, RequestShape requests, int beginningBytes) {
    this.ids = new long[watchers];
    this.beginning = new byte[beginningBytes];
    ask(requests, NONE, NONE);
  }

  private int watcher(long id) {
    // members count from 0; others may do otherwise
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

  /** So many watchers have begun. */
  protected abstract void created(int watchers);

  /**
   * A watcher is told of a write.
   *
   * @param watcher from 0
   * @param value its beginning; overwritten by the next one
   */
  protected abstract void written(int watcher, long revision, byte[] value);

  @Override
  protected final void succeeded(boolean found) {
    failed(ENDED);
  }

  @Override
  final Status judged(Status trailers) {
    return trailers.isOk() ? ENDED : trailers;
  }

  @Override
  final @Nullable Status read(ByteBuf in, int at, int length) {
    return responses.read(in, at, length);
  }
}
