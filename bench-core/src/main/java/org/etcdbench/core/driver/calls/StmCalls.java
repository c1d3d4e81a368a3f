package org.etcdbench.core.driver.calls;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.LockResponse;
import io.etcd.jetcd.api.lock.UnlockRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.etcdbench.core.scenario.Stm;

/**
 * Sends STM transactions. The methods must be called on the sender's loop, where their futures
 * complete.
 *
 * @param lockName the lock that all transactions share, if they have a locker
 * @param admitRetry asked after each conflict whether to start again
 */
public record StmCalls(
    CallSequence.Sender sender, Stm stm, String lockName, BooleanSupplier admitRetry) {
  /**
   * Runs a transaction without a lock.
   *
   * @param keys its keys, one after the other
   */
  public CompletableFuture<Void> run(byte[] keys, byte[] value) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    CallSequence calls = begin(done);
    transaction(calls, keys, value).run(() -> end(calls, done));
    return done;
  }

  /** Like {@link #run}, under the lock. After a failure, the lock is held until its lease ends. */
  public CompletableFuture<Void> runLocked(byte[] keys, byte[] value, long lease) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    CallSequence calls = begin(done);
    StmTransaction transaction = transaction(calls, keys, value);
    Runnable released = () -> end(calls, done);
    if (stm.locker() == Stm.Locker.CLIENT) {
      ClientMutex mutex = new ClientMutex(calls, lockName, lease);
      mutex.lock(() -> transaction.run(() -> mutex.unlock(released)));
    } else {
      calls.lock(
          LockRequest.newBuilder()
              .setName(ByteString.copyFromUtf8(lockName))
              .setLease(lease)
              .build(),
          held -> transaction.run(() -> calls.unlock(unlocking(held), released)));
    }
    return done;
  }

  private static UnlockRequest unlocking(LockResponse held) {
    return UnlockRequest.newBuilder().setKey(held.getKey()).build();
  }

  private CallSequence begin(CompletableFuture<Void> done) {
    return sender.begin(why -> done.completeExceptionally(why.asRuntimeException()));
  }

  private static void end(CallSequence calls, CompletableFuture<Void> done) {
    calls.end();
    done.complete(null);
  }

  private StmTransaction transaction(CallSequence calls, byte[] keys, byte[] value) {
    List<ByteString> each = new ArrayList<>(stm.keys());
    for (int i = 0; i < stm.keys(); i++) {
      int keyBytes = keys.length / stm.keys();
      each.add(ByteString.copyFrom(keys, i * keyBytes, keyBytes));
    }
    return new StmTransaction(stm, calls, each, ByteString.copyFrom(value), admitRetry);
  }
}
