package org.etcdbench.core.driver.calls;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import org.etcdbench.core.driver.coordination.Prefixes;

/**
 * A lock that the client takes with the requests of etcd's Go client ({@code
 * client/v3/concurrency/mutex.go}). Each contender writes a key, and the oldest key holds the lock.
 * Confined to the loop of its connection.
 */
final class ClientMutex {
  private final CallSequence calls;
  private final ByteString prefix;
  private final ByteString key;
  private final long lease;

  ClientMutex(CallSequence calls, String name, long lease) {
    this.calls = calls;
    this.prefix = ByteString.copyFromUtf8(name + "/");
    this.key = prefix.concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
    this.lease = lease;
  }

  void lock(Runnable held) {
    RequestOp holder =
        RequestOp.newBuilder().setRequestRange(contender(RangeRequest.SortOrder.ASCEND)).build();
    TxnRequest enter =
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(key)
                    .setTarget(Compare.CompareTarget.CREATE)
                    .setCreateRevision(0))
            .addSuccess(
                RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder().setKey(key).setLease(lease)))
            .addSuccess(holder)
            .addFailure(RequestOp.newBuilder().setRequestRange(ownKey()))
            .addFailure(holder)
            .build();
    calls.txn(enter, response -> entered(response, held));
  }

  private RangeRequest ownKey() {
    return RangeRequest.newBuilder().setKey(key).build();
  }

  /** Reads the oldest or the newest key. */
  private RangeRequest.Builder contender(RangeRequest.SortOrder order) {
    return RangeRequest.newBuilder()
        .setKey(prefix)
        .setRangeEnd(Prefixes.behind(prefix))
        .setSortTarget(RangeRequest.SortTarget.CREATE)
        .setSortOrder(order)
        .setLimit(1);
  }

  private void entered(TxnResponse response, Runnable held) {
    long created =
        response.getSucceeded()
            ? response.getHeader().getRevision()
            : response.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
    RangeResponse holder = response.getResponses(1).getResponseRange();
    if (holder.getKvsCount() == 0 || holder.getKvs(0).getCreateRevision() == created) {
      held.run();
    } else {
      awaitOlderKeys(created, held);
    }
  }

  private void awaitOlderKeys(long created, Runnable held) {
    calls.range(
        contender(RangeRequest.SortOrder.DESCEND).setMaxCreateRevision(created - 1).build(),
        older -> {
          if (older.getKvsCount() == 0) {
            checkOwnKey(held);
          } else {
            calls.awaitDeletion(
                older.getKvs(0).getKey(),
                older.getHeader().getRevision(),
                () -> awaitOlderKeys(created, held));
          }
        });
  }

  private void checkOwnKey(Runnable held) {
    calls.range(
        ownKey(),
        own -> {
          if (own.getKvsCount() == 0) {
            calls.fail(
                Status.NOT_FOUND.withDescription("the lease expired before the lock was free"));
          } else {
            held.run();
          }
        });
  }

  void unlock(Runnable released) {
    calls.delete(DeleteRangeRequest.newBuilder().setKey(key).build(), released);
  }
}
