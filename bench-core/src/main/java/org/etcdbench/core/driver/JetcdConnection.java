package org.etcdbench.core.driver;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.etcdbench.cluster.grpc.AccessFailures;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.driver.coordination.JetcdCoordinator;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/** One jetcd client with one endpoint. */
// Each future gets its completion handler where it is created.
@SuppressWarnings("FutureReturnValueIgnored")
final class JetcdConnection implements Connection {
  private static final GetOption SERIALIZABLE = GetOption.builder().withSerializable(true).build();

  private final Endpoint endpoint;
  private final Client client;
  private final DriverSettings settings;
  private final KV kv;
  private final Executor callbackExecutor;
  private final CompletableFuture<Void> ready;
  private final Set<Thread> ioThreads = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;
  private volatile @Nullable Thread ioThread;

  /**
   * Connects to one member.
   *
   * @param client a dedicated client whose only endpoint is {@code endpoint}
   * @param callbackExecutor runs tasks that must not run on the calling thread
   * @param ready completed when the first request finishes
   */
  JetcdConnection(
      Endpoint endpoint,
      Client client,
      DriverSettings settings,
      Executor callbackExecutor,
      CompletableFuture<Void> ready) {
    this.ready = ready;
    this.endpoint = endpoint;
    this.client = client;
    this.settings = settings;
    this.callbackExecutor = callbackExecutor;
    this.kv = client.getKVClient();
    probe(1, settings.tokens().current());
  }

  /**
   * Sends the first request.
   *
   * @param attempt starts at 1
   * @param token the request's auth token, or null
   */
  private void probe(int attempt, @Nullable String token) {
    kv.get(ByteSequence.from(settings.probeKey(), StandardCharsets.UTF_8), SERIALIZABLE)
        .whenComplete((response, failure) -> probed(attempt, token, failure));
  }

  private void probed(int attempt, @Nullable String token, @Nullable Throwable failure) {
    if (failure == null) {
      ready.complete(null);
    } else if (token != null
        && attempt < LeanConnection.MAX_PROBES
        && AccessFailures.tokenRefused(failure)) {
      retry(attempt, token);
    } else {
      ready.completeExceptionally(
          new ConnectFailedException(
              endpoint, AccessFailures.reason(endpoint, settings.access(), failure)));
    }
  }

  /** Retries after a token rejection, for the same reasons as {@link LeanConnection}. */
  private void retry(int attempt, String token) {
    Runnable again = () -> probe(attempt + 1, settings.tokens().current());
    if (attempt == 1) {
      settings.tokens().whenReplaced(token, () -> callbackExecutor.execute(again));
    } else {
      CompletableFuture.delayedExecutor(
              LeanConnection.PROBE_PAUSE_MS, TimeUnit.MILLISECONDS, callbackExecutor)
          .execute(again);
    }
  }

  @Override
  public Endpoint endpoint() {
    return endpoint;
  }

  @Override
  public CompletionStage<Void> ready() {
    return ready;
  }

  @Override
  public Executor loop() {
    return Runnable::run;
  }

  @Override
  public Optional<Thread> ioThread() {
    return Optional.ofNullable(ioThread);
  }

  @Override
  public Set<Thread> ioThreads() {
    return Set.copyOf(ioThreads);
  }

  /** gRPC assigns each new socket to another event loop, so every response is checked. */
  private void noteIoThread() {
    Thread thread = Thread.currentThread();
    if (thread != ioThread && thread instanceof FastThreadLocalThread) {
      ioThreads.add(thread);
      ioThread = thread;
    }
  }

  @Override
  public void submit(Request request, Completion completion) {
    if (closed) { // a closed jetcd client can still accept a call for a moment
      completion.failed(Outcome.UNAVAILABLE, "the connection is closed");
      return;
    }
    try {
      if (request.inTxn()) {
        wrapped(request, completion);
        return;
      }
      switch (request.operation()) {
        case PUT -> put(request, completion);
        case RANGE, HISTORY -> range(request, completion);
        case LIST_ALL ->
            follow(
                pages(request, ByteSequence.from(request.key()), 0),
                last -> request.keysMayMiss() || !last.getKvs().isEmpty(),
                completion);
        case TXN -> txn(request, completion);
        case LIST, KEYS, COUNT -> list(request, completion);
        case DELETE -> delete(request, completion);
        case REMOVE -> remove(request, completion);
        case CREATE -> create(request, TxnResponse::isSucceeded, completion);
        case CONFLICT -> create(request, response -> !response.isSucceeded(), completion);
        default ->
            throw new IllegalArgumentException(
                request.operation() + " requires more than one call");
      }
    } catch (RuntimeException e) {
      fail(completion, e);
    }
  }

  private void wrapped(Request request, Completion completion) {
    ByteSequence key = ByteSequence.from(request.key());
    Op only =
        request.operation().writes()
            ? Op.put(key, ByteSequence.from(request.value()), PutOption.DEFAULT)
            : Op.get(key, page(request).build());
    follow(kv.txn().Then(only).commit(), TxnResponse::isSucceeded, completion);
  }

  private void put(Request request, Completion completion) {
    follow(
        kv.put(ByteSequence.from(request.key()), ByteSequence.from(request.value())),
        response -> true,
        completion);
  }

  private void range(Request request, Completion completion) {
    GetOption option = request.serializable() ? SERIALIZABLE : GetOption.DEFAULT;
    if (request.revision() > 0) {
      option =
          GetOption.builder()
              .withSerializable(request.serializable())
              .withRevision(request.revision())
              .build();
    }
    follow(
        kv.get(ByteSequence.from(request.key()), option),
        response -> request.keysMayMiss() || !response.getKvs().isEmpty(),
        completion);
  }

  private static GetOption.Builder page(Request request) {
    Request.Page page = Objects.requireNonNull(request.page(), "a list without a page");
    return GetOption.builder()
        .withRange(ByteSequence.from(page.end()))
        .withLimit(page.limit())
        .withSerializable(request.serializable());
  }

  /** Reads all pages starting at {@code from} and returns the last one. */
  private CompletableFuture<GetResponse> pages(Request request, ByteSequence from, long revision) {
    return kv.get(from, page(request).withRevision(revision).build())
        .thenCompose(
            page -> {
              if (!page.isMore()) {
                return CompletableFuture.completedFuture(page);
              }
              ByteSequence last = page.getKvs().get(page.getKvs().size() - 1).getKey();
              return pages(
                  request,
                  last.concat(ByteSequence.from(new byte[1])),
                  revision == 0 ? page.getHeader().getRevision() : revision);
            });
  }

  private void list(Request request, Completion completion) {
    GetOption option =
        page(request)
            .withKeysOnly(request.operation() == Operation.KEYS)
            .withCountOnly(request.operation() == Operation.COUNT)
            .build();
    follow(
        kv.get(ByteSequence.from(request.key()), option),
        response -> request.keysMayMiss() || response.getCount() > 0,
        completion);
  }

  private void delete(Request request, Completion completion) {
    follow(
        kv.delete(ByteSequence.from(request.key())),
        response -> response.getDeleted() > 0,
        completion);
  }

  private void remove(Request request, Completion completion) {
    ByteSequence key = ByteSequence.from(request.key());
    follow(
        kv.txn()
            .If(new Cmp(key, Cmp.Op.NOT_EQUAL, CmpTarget.modRevision(0)))
            .Then(Op.delete(key, DeleteOption.DEFAULT))
            .Else(Op.get(key, GetOption.DEFAULT))
            .commit(),
        TxnResponse::isSucceeded,
        completion);
  }

  private void create(Request request, Predicate<TxnResponse> meant, Completion completion) {
    ByteSequence key = ByteSequence.from(request.key());
    follow(
        kv.txn()
            .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(0)))
            .Then(Op.put(key, ByteSequence.from(request.value()), PutOption.DEFAULT))
            .Else(Op.get(key, GetOption.DEFAULT))
            .commit(),
        meant,
        completion);
  }

  private void puts(Request request, Completion completion) {
    ByteSequence keys = ByteSequence.from(request.key());
    ByteSequence value = ByteSequence.from(request.value());
    Op[] puts = new Op[request.txnPuts()];
    int length = keys.size() / puts.length;
    Arrays.setAll(
        puts, i -> Op.put(keys.substring(i * length, (i + 1) * length), value, PutOption.DEFAULT));
    follow(kv.txn().Then(puts).commit(), TxnResponse::isSucceeded, completion);
  }

  private void txn(Request request, Completion completion) {
    if (request.txnPuts() > 0) {
      puts(request, completion);
      return;
    }
    ByteSequence key = ByteSequence.from(request.key());
    follow(
        kv.txn()
            .If(new Cmp(key, Cmp.Op.NOT_EQUAL, CmpTarget.modRevision(0)))
            .Then(Op.put(key, ByteSequence.from(request.value()), PutOption.DEFAULT))
            .Else(Op.get(key, GetOption.DEFAULT))
            .commit(),
        TxnResponse::isSucceeded,
        completion);
  }

  private <R> void follow(CompletableFuture<R> call, Predicate<R> found, Completion completion) {
    Submission<R> submission = new Submission<>(found, completion);
    call.whenComplete(submission);
    submission.submitter = null;
  }

  /** Reports a call's outcome, never reporting success from within {@code submit}. */
  private final class Submission<R> implements BiConsumer<R, @Nullable Throwable> {
    private final Predicate<R> found;
    private final Completion completion;

    /** Null after submission. Needs no barrier, because only the submitting thread can match. */
    private @Nullable Thread submitter = Thread.currentThread();

    Submission(Predicate<R> found, Completion completion) {
      this.found = found;
      this.completion = completion;
    }

    @Override
    public void accept(R response, @Nullable Throwable failure) {
      // A failure can come from a timer, and an early response is handled by the submitter.
      if (failure == null && submitter != Thread.currentThread()) {
        noteIoThread();
      }
      if (failure != null) {
        fail(completion, failure);
      } else if (!found.test(response)) {
        completion.failed(Outcome.MISSING_KEY, "the key does not exist");
      } else if (submitter == Thread.currentThread()) {
        // The response arrived before submit() returned.
        callbackExecutor.execute(completion::succeeded);
      } else {
        completion.succeeded();
      }
    }
  }

  private static void fail(Completion completion, Throwable failure) {
    completion.failed(GrpcFailures.outcome(failure), GrpcFailures.message(failure));
  }

  @Override
  public Coordinator coordinator() {
    return new JetcdCoordinator(client);
  }

  @Override
  public void close() {
    closed = true;
    client.close();
  }
}
