package org.etcdbench.core.driver;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.etcd.jetcd.api.lock.UnlockResponse;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.etcdbench.core.driver.calls.CallSequence;
import org.etcdbench.core.driver.http2.KvMethod;
import org.etcdbench.core.driver.http2.PinnedChannel;
import org.etcdbench.core.driver.http2.RequestShape;
import org.etcdbench.core.driver.http2.UnaryCall;
import org.etcdbench.core.driver.http2.WatchCall;
import org.jspecify.annotations.Nullable;

/** Sends a sequence of calls over a lean connection, with protobuf's classes as messages. */
final class LeanSequence implements CallSequence {
  private static final int GRPC_PREFIX_BYTES = 5;

  private final PinnedChannel channel;
  private final LeanLoop loop;
  private final Consumer<Status> failed;
  private final Future<?> deadline;
  private final ByteBuf response = Unpooled.buffer();
  private @Nullable UnaryCall current;

  LeanSequence(PinnedChannel channel, LeanLoop loop, Duration timeout, Consumer<Status> failed) {
    this.channel = channel;
    this.loop = loop;
    this.failed = failed;
    this.deadline =
        loop.eventLoop().schedule(this::expire, timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void expire() {
    if (current != null) {
      channel.cancel(current, Status.DEADLINE_EXCEEDED);
    }
  }

  private void submit(UnaryCall call) {
    current = call;
    channel.submitWithoutDeadline(call);
  }

  @Override
  public void txn(TxnRequest request, Consumer<TxnResponse> next) {
    submit(
        new Message<>(
            KvMethod.TXN,
            request,
            TxnResponse.parser(),
            result -> {
              int operations =
                  result.getSucceeded() ? request.getSuccessCount() : request.getFailureCount();
              if (result.getResponsesCount() < operations) {
                fail(
                    Status.INTERNAL.withDescription(
                        "the response lacks the result of an operation"));
              } else {
                next.accept(result);
              }
            }));
  }

  @Override
  public void range(RangeRequest request, Consumer<RangeResponse> next) {
    submit(new Message<>(KvMethod.RANGE, request, RangeResponse.parser(), next));
  }

  @Override
  public void delete(DeleteRangeRequest request, Runnable next) {
    submit(
        new Message<>(
            KvMethod.DELETE_RANGE, request, DeleteRangeResponse.parser(), done -> next.run()));
  }

  @Override
  public void lock(LockRequest request, Consumer<LockResponse> next) {
    submit(new Message<>(KvMethod.LOCK, request, LockResponse.parser(), next));
  }

  @Override
  public void unlock(UnlockRequest request, Runnable next) {
    submit(new Message<>(KvMethod.UNLOCK, request, UnlockResponse.parser(), done -> next.run()));
  }

  @Override
  public void awaitDeletion(ByteString key, long revision, Runnable next) {
    submit(new Deletion(key.toByteArray(), revision, next));
  }

  @Override
  public void end() {
    current = null;
    deadline.cancel(false);
  }

  @Override
  public void fail(Status why) {
    end();
    failed.accept(why);
  }

  private final class Message<R> extends UnaryCall {
    private final Parser<R> parser;
    private final Consumer<R> next;

    Message(KvMethod method, MessageLite request, Parser<R> parser, Consumer<R> next) {
      this.parser = parser;
      this.next = next;
      askMessage(method, request.toByteArray(), response.clear());
    }

    @Override
    protected void succeeded(boolean found) {
      try {
        next.accept(
            parser.parseFrom(
                response.array(),
                response.arrayOffset() + GRPC_PREFIX_BYTES,
                response.readableBytes() - GRPC_PREFIX_BYTES));
      } catch (InvalidProtocolBufferException e) {
        fail(Status.INTERNAL.withDescription("Invalid protobuf byte sequence").withCause(e));
      }
    }

    @Override
    protected void failed(Status status) {
      loop.failed(sentToken(), status);
      fail(status);
    }
  }

  private final class Deletion extends WatchCall {
    private final Runnable next;
    private boolean gone;

    Deletion(byte[] key, long revision, Runnable next) {
      super(1, RequestShape.watchKey(key.length, revision, false), 0);
      this.next = next;
      askWith(key);
    }

    @Override
    protected void created(int watchers) {
      // the watch starts at a past revision, so it misses no event before this
    }

    @Override
    protected void written(int watcher, long revision, byte[] value) {
      // only the deletion matters
    }

    @Override
    protected void deleted() {
      gone = true;
      finish();
    }

    @Override
    protected void failed(Status status) {
      if (gone) {
        next.run();
      } else {
        fail(status);
      }
    }
  }
}
