package org.etcdbench.core.driver.calls;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.etcdbench.core.scenario.Stm;

/**
 * One STM transaction, with the requests of etcd's Go client ({@code
 * client/v3/concurrency/stm.go}). Confined to the loop of its connection.
 */
final class StmTransaction {
  private final Stm stm;
  private final CallSequence calls;
  private final List<ByteString> keys;
  private final ByteString value;
  private final BooleanSupplier admitRetry;

  /** By key: its mod revision as this attempt read it, or 0 if it does not exist. */
  private final long[] modRevisions;

  /** The store's revision at the first read of this attempt. */
  private long firstRevision;

  /**
   * Creates a transaction that reads all of these keys, and writes the first ones.
   *
   * @param admitRetry asked after each conflict whether to start again
   */
  StmTransaction(
      Stm stm,
      CallSequence calls,
      List<ByteString> keys,
      ByteString value,
      BooleanSupplier admitRetry) {
    this.stm = stm;
    this.calls = calls;
    this.keys = keys;
    this.value = value;
    this.admitRetry = admitRetry;
    this.modRevisions = new long[keys.size()];
  }

  /** Makes attempts until one is committed or the sequence fails. */
  void run(Runnable committed) {
    readFrom(0, committed);
  }

  private void readFrom(int index, Runnable committed) {
    if (index == keys.size()) {
      commit(committed);
      return;
    }
    RangeRequest.Builder read = get(keys.get(index));
    if (!stm.isolation().readsOneRevision()) {
      read.setSerializable(true);
    } else if (index > 0) {
      read.setSerializable(true).setRevision(firstRevision);
    }
    calls.txn(
        TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(read)).build(),
        response -> {
          remember(index, response.getResponses(0).getResponseRange());
          readFrom(index + 1, committed);
        });
  }

  private static RangeRequest.Builder get(ByteString key) {
    return RangeRequest.newBuilder().setKey(key);
  }

  private void remember(int index, RangeResponse read) {
    modRevisions[index] = read.getKvsCount() == 0 ? 0 : read.getKvs(0).getModRevision();
    if (index == 0) {
      firstRevision = read.getHeader().getRevision();
    }
  }

  private void commit(Runnable committed) {
    calls.txn(
        commitRequest(),
        response -> {
          if (response.getSucceeded()) {
            committed.run();
          } else {
            retry(response, committed);
          }
        });
  }

  private void retry(TxnResponse conflict, Runnable committed) {
    if (!admitRetry.getAsBoolean()) {
      calls.fail(Status.CANCELLED.withDescription("the load was stopped before the commit"));
      return;
    }
    if (!stm.isolation().readsOneRevision()) {
      readFrom(0, committed);
      return;
    }
    // the failed commit has read the keys for the next attempt
    for (int i = 0; i < keys.size(); i++) {
      remember(i, conflict.getResponses(i).getResponseRange());
    }
    commit(committed);
  }

  private TxnRequest commitRequest() {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (int i = 0; i < keys.size(); i++) {
      if (stm.isolation() != Stm.Isolation.READ_COMMITTED) {
        txn.addCompare(modRevision(keys.get(i), Compare.CompareResult.EQUAL, modRevisions[i]));
      }
      if (stm.isolation().readsOneRevision()) {
        txn.addFailure(RequestOp.newBuilder().setRequestRange(get(keys.get(i))));
      }
    }
    for (ByteString key : keys.subList(0, stm.writes())) {
      if (stm.isolation() == Stm.Isolation.SERIALIZABLE_SNAPSHOT) {
        txn.addCompare(modRevision(key, Compare.CompareResult.LESS, firstRevision + 1));
      }
      txn.addSuccess(
          RequestOp.newBuilder()
              .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value)));
    }
    return txn.build();
  }

  private static Compare.Builder modRevision(
      ByteString key, Compare.CompareResult result, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.MOD)
        .setResult(result)
        .setModRevision(revision);
  }
}
