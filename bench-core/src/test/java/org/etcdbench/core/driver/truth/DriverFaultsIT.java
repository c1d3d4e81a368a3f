package org.etcdbench.core.driver.truth;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.RequestSamples;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests each driver's outcomes when the server misbehaves. */
@ParameterizedClass(name = "{0}")
@EnumSource(
    mode = EnumSource.Mode.EXCLUDE,
    names = {"LOOPBACK", "OTHER"})
class DriverFaultsIT {
  /** Long enough that a busy machine causes no timeouts. */
  private static final Duration WAIT_LIMIT = Duration.ofSeconds(20);

  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final int REPLACEMENTS = 8;
  private static final byte[] KEY = "fault".getBytes(StandardCharsets.UTF_8);
  private static final Request PUT = RequestSamples.put(KEY, new byte[10]);
  private static final Request RANGE = RequestSamples.range(KEY, Consistency.LINEARIZABLE);

  @Parameter DriverKind kind;

  private ProgrammedServer server;
  private Driver driver;
  private Connection connection;

  @BeforeEach
  void connect() throws Exception {
    connect(WAIT_LIMIT);
  }

  private void connect(Duration timeout) throws Exception {
    server = ProgrammedServer.start(Programs.prompt());
    driver = Drivers.open(kind, DriverSamples.settings(timeout));
    connection = driver.connect(server.endpoint());
    connection.ready().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  @AfterEach
  void close() {
    connection.close();
    driver.close();
    server.close();
  }

  /** Asserts that a put and a range each fail promptly and once, with a message and no retry. */
  private List<Ending> endUnder(Reply reply, Set<Outcome> outcomes) throws Exception {
    List<Ending> endings = List.of(endUnder(reply, PUT), endUnder(reply, RANGE));
    for (Ending ending : endings) {
      assertThat(ending.outcome()).as(ending.message()).isIn(outcomes);
      assertThat(ending.message()).isNotBlank();
    }
    return endings;
  }

  private Ending endUnder(Reply reply, Request request) throws Exception {
    awaitServed();
    server.use(Programs.reply(reply));
    long sentNs = Time.SYSTEM.nanoTime();
    Ending ending = Ending.of(connection, request);
    ending.outcome();
    assertThat(Time.SYSTEM.nanoTime() - sentNs).isLessThan(WAIT_LIMIT.toNanos());
    assertThat(server.truth().requests())
        .as("times that it was sent")
        .isLessThanOrEqualTo(mayBeSent(reply))
        .isPositive();
    server.use(Programs.prompt());
    // After another round trip, any duplicate callback would have arrived.
    Ending.of(connection, request).outcome();
    assertThat(ending.times()).isEqualTo(1);
    return ending;
  }

  /** The allowed number of sends. Only a request that was not processed is sent again. */
  private static long mayBeSent(Reply reply) {
    boolean neverTaken =
        reply.equals(new Reply.Reset(Http2Error.REFUSED_STREAM))
            || (reply instanceof Reply.GoAway goAway && !goAway.processed());
    return neverTaken ? 2 : 1;
  }

  /** Waits until a lost connection has recovered. */
  private void awaitServed() throws Exception {
    long fromNs = Time.SYSTEM.nanoTime();
    while (Ending.of(connection, PUT).outcome() != Outcome.OK) {
      assertThat(Time.SYSTEM.nanoTime() - fromNs).isLessThan(WAIT_LIMIT.toNanos());
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OK")
  void classifiesEachStatus(Status.Code code) throws Exception {
    Status status = code.toStatus().withDescription("etcdserver: naïve words");
    Outcome outcome = GrpcFailures.outcome(status.asRuntimeException());

    for (Ending ending :
        endUnder(new Reply.Fail(code, "etcdserver: naïve words"), Set.of(outcome))) {
      assertThat(ending.message()).isEqualTo(GrpcFailures.message(status.asRuntimeException()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "UNAVAILABLE,etcdserver: request timed out,UNAVAILABLE",
    "UNKNOWN,etcdserver: too many requests,REJECTED",
    "UNKNOWN,channel closed,UNAVAILABLE",
    "RESOURCE_EXHAUSTED,etcdserver: mvcc: database space exceeded,REJECTED"
  })
  void reportsEtcdsErrorMessage(Status.Code code, String words, Outcome outcome) throws Exception {
    for (Ending ending : endUnder(new Reply.Fail(code, words), Set.of(outcome))) {
      assertThat(ending.message()).contains(words);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "CANCEL,FAILED",
    "INTERNAL_ERROR,FAILED",
    "FLOW_CONTROL_ERROR,FAILED",
    "REFUSED_STREAM,UNAVAILABLE",
    "ENHANCE_YOUR_CALM,REJECTED",
    "INADEQUATE_SECURITY,REJECTED"
  })
  void classifiesEachReset(Http2Error error, Outcome outcome) throws Exception {
    endUnder(new Reply.Reset(error), Set.of(outcome));
  }

  @Test
  void reportsAConnectionReset() throws Exception {
    endUnder(new Reply.Disconnect(), Set.of(Outcome.UNAVAILABLE));
  }

  @Test
  void reportsAGoAway() throws Exception {
    endUnder(new Reply.GoAway(Http2Error.NO_ERROR, false), Set.of(Outcome.UNAVAILABLE));
  }

  @Test
  void succeedsIfOnlyTheFirstAttemptIsUnprocessed() throws Exception {
    for (Reply refusal :
        List.of(
            new Reply.Reset(Http2Error.REFUSED_STREAM),
            new Reply.GoAway(Http2Error.NO_ERROR, false))) {
      server.use(Programs.first(1, Programs.reply(refusal), Programs.prompt()));

      assertThat(Ending.of(connection, PUT).outcome()).isEqualTo(Outcome.OK);
      assertThat(server.truth().requests()).isEqualTo(2);
    }
  }

  @Test
  void resendsAnUnprocessedCallOfAnApiServer() throws Exception {
    try (StorageClient storage = driver.storage(server.endpoint())) {
      Program refuse = Programs.reply(new Reply.Reset(Http2Error.REFUSED_STREAM));
      server.use(Programs.first(1, refuse, Programs.prompt()));

      storage.get(KEY).get();

      assertThat(server.truth().requests()).isEqualTo(2);
    }
  }

  @Test
  void takesTheLastAnswerOfAServerThatGoesAway() throws Exception {
    server.use(
        Programs.first(
            1, Programs.reply(new Reply.GoAway(Http2Error.NO_ERROR, true)), Programs.prompt()));

    assertThat(Ending.of(connection, PUT).outcome()).isEqualTo(Outcome.OK);
    awaitServed();
  }

  @Test
  void knowsTheThreadOfEveryResponseWhenConnectionsAreReplaced() throws Exception {
    Set<Thread> responding = new HashSet<>();
    server.use(Programs.reply(new Reply.GoAway(Http2Error.NO_ERROR, true)));

    for (int i = 0; i < REPLACEMENTS; i++) {
      CompletableFuture<Thread> answered = new CompletableFuture<>();
      connection.loop().execute(() -> connection.submit(PUT, new Noting(answered)));
      responding.add(answered.get());
    }

    // A response that arrives before submit() returns is reported by a thread that does no I/O.
    responding.removeIf(thread -> !(thread instanceof FastThreadLocalThread));
    assertThat(connection.ioThreads()).isEqualTo(responding);
  }

  /** Completes a future with the thread that reports a success. */
  private record Noting(CompletableFuture<Thread> answered) implements Completion {
    @Override
    public void succeeded() {
      answered.complete(Thread.currentThread());
    }

    @Override
    public void failed(Outcome outcome, String message) {
      answered.completeExceptionally(new AssertionError(message));
    }
  }

  @Test
  void timesOutWhenThereIsNoAnswer() throws Exception {
    close();
    connect(SHORT);
    long sentNs = Time.SYSTEM.nanoTime();
    for (Ending ending : endUnder(new Reply.Silence(), Set.of(Outcome.TIMEOUT))) {
      assertThat(ending.message()).isEqualTo("no response within the deadline");
    }
    assertThat(Time.SYSTEM.nanoTime() - sentNs)
        .isGreaterThanOrEqualTo(SHORT.multipliedBy(2).toNanos());
  }

  @ParameterizedTest
  @EnumSource
  void rejectsMalformedResponses(Reply.Garbage garbage) throws Exception {
    endUnder(garbage, Set.of(Outcome.FAILED, Outcome.REJECTED, Outcome.UNAVAILABLE));
  }

  @Test
  void missesTheKeyThatARangeDoesNotFind() throws Exception {
    assertThat(endUnder(new Reply.Missing(), RANGE).outcome()).isEqualTo(Outcome.MISSING_KEY);
    assertThat(endUnder(new Reply.Missing(), PUT).outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void failsOnlyThoseThatFailed() throws Exception {
    int count = 1000;
    Reply failure = new Reply.Fail(Status.Code.UNAVAILABLE, "etcdserver: request timed out");
    server.use(
        Programs.every(10, Programs.reply(failure), Programs.constant(Duration.ofMillis(1))));

    List<Ending> endings = Ending.ofMany(connection, PUT, count);

    int failed = 0;
    for (Ending ending : endings) {
      failed += ending.outcome() == Outcome.UNAVAILABLE ? 1 : 0;
      assertThat(ending.outcome()).isIn(Outcome.OK, Outcome.UNAVAILABLE);
    }
    assertThat(failed).isEqualTo(count / 10);
    assertThat(server.truth().requests()).isEqualTo(count);
    awaitServed();
    assertThat(endings).allMatch(ending -> ending.times() == 1);
  }

  @Test
  void losesNoRequestWithItsConnection() throws Exception {
    server.use(
        Programs.first(
            50, Programs.constant(Duration.ofMillis(1)), Programs.reply(new Reply.Disconnect())));
    List<Ending> endings = Ending.ofMany(connection, PUT, 200);
    for (Ending ending : endings) {
      assertThat(ending.outcome()).isIn(Outcome.OK, Outcome.UNAVAILABLE, Outcome.TIMEOUT);
    }

    assertThat(endings).anyMatch(ending -> !ending.message().isEmpty());
    server.use(Programs.prompt());
    awaitServed();
    assertThat(endings).allMatch(ending -> ending.times() == 1);
  }
}
