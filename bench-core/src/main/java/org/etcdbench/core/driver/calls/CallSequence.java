package org.etcdbench.core.driver.calls;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.Status;
import java.util.function.Consumer;

/**
 * Calls that follow each other on one connection, under one deadline. Each passes its response to
 * {@code next}, which must make another call or {@link #end} the sequence. A failure ends it too.
 * Confined to the connection's loop.
 */
public interface CallSequence {
  /** A connection that can send sequences. */
  interface Sender {
    /**
     * Starts the driver's timeout for a new sequence.
     *
     * @param failed receives the failure of a call, or the end of the timeout
     */
    CallSequence begin(Consumer<Status> failed);
  }

  /** The response has a result for each operation of the branch that was taken. */
  void txn(TxnRequest request, Consumer<TxnResponse> next);

  void range(RangeRequest request, Consumer<RangeResponse> next);

  void delete(DeleteRangeRequest request, Runnable next);

  void lock(LockRequest request, Consumer<LockResponse> next);

  void unlock(UnlockRequest request, Runnable next);

  /** Watches a key from a revision until it is deleted. */
  void awaitDeletion(ByteString key, long revision, Runnable next);

  /** Ends the sequence successfully. */
  void end();

  /** Ends the sequence with a failure. */
  void fail(Status why);
}
