package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.TlsProviders;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.RequestSamples;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.core.workload.WriteMark;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.EtcdVersions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of drivers that connect to etcd, tested on three real members of each version. */
@ParameterizedClass(name = "etcd {0}")
@MethodSource("versions")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class EtcdDriverContract extends DriverContract {
  private static final Duration SHORT = Duration.ofSeconds(2);
  private static final byte[] WATCHED = "watched".getBytes(StandardCharsets.UTF_8);

  /** Allows for a paused member to recover on a busy machine. */
  private static final Duration WAIT_LIMIT = Duration.ofSeconds(20);

  /** Injected by JUnit, which also passes it to the lifecycle methods. */
  @Parameter String ofEtcd;

  private Path workRoot;
  private LocalClusters clusters;
  private Cluster cluster;
  private Endpoint follower;

  /** Subclasses may declare their own version list. */
  static List<String> versions() {
    return EtcdVersions.ofThisTier();
  }

  @BeforeParameterizedClassInvocation
  void openCluster(String version) throws Exception {
    workRoot = EtcdForTests.workRoot(getClass().getSimpleName() + "-" + version);
    clusters =
        LocalClusters.prepare(settings(EtcdForTests.version(version), workRoot), Time.SYSTEM);
    cluster = clusters.open(3, "contract");
    String leader = cluster.control().leadership().leader();
    follower =
        cluster.endpoints().stream()
            .filter(endpoint -> !endpoint.member().equals(leader))
            .findFirst()
            .orElseThrow();
  }

  @AfterParameterizedClassInvocation
  void closeCluster() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
    if (clusters != null) {
      clusters.close();
    }
  }

  /** The driver that is tested. */
  abstract DriverKind kind();

  /** The cluster settings; by default without TLS or authentication. */
  LocalSettings settings(EtcdBinary etcd, Path root) {
    return EtcdForTests.settings(etcd, root);
  }

  @Override
  final Driver driver(Duration timeout) {
    return driver(timeout, cluster);
  }

  private Driver driver(Duration timeout, Cluster members) {
    return Drivers.open(
        kind(),
        new DriverSettings(
            timeout,
            members.access(),
            members.tokens(),
            DriverSettings.PROBE_KEY,
            TlsProviders.FASTEST));
  }

  final RawEtcd raw(Endpoint member) {
    return new RawEtcd(member, cluster.access());
  }

  @Override
  Endpoint endpoint() {
    return follower;
  }

  final List<Endpoint> members() {
    return cluster.endpoints();
  }

  @ParameterizedTest
  @CsvSource({"8,256", "1,0", "300,1", "16,1000000"})
  void storesExactlyTheBytesOfTheWorkload(int keySize, int valueSize) throws Exception {
    Data data = Scenarios.data(keySize, valueSize, 10, KeyOrder.SEQUENTIAL, 42);
    Workload workload = new Workload(putsOf(data), "");
    Request request = workload.newRequest();
    workload.fill(request, 7);
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, follower);
        RawEtcd raw = raw(cluster.endpoints().get(0))) {
      assertThat(Answer.to(connection, request).outcome()).isEqualTo(Outcome.OK);

      assertThat(raw.get(request.key()))
          .singleElement()
          .satisfies(
              pair -> {
                assertThat(pair.getKey().toByteArray()).hasSize(keySize).isEqualTo(request.key());
                assertThat(pair.getValue().toByteArray())
                    .hasSize(valueSize)
                    .isEqualTo(request.value());
              });
    }
  }

  @Test
  void changesNoKeyThatDoesNotExist() throws Exception {
    byte[] missing = "no such key".getBytes(StandardCharsets.UTF_8);
    byte[] value = "changed".getBytes(StandardCharsets.UTF_8);
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, follower);
        RawEtcd raw = raw(cluster.endpoints().get(0))) {
      assertThat(Answer.to(connection, RequestSamples.txn(missing, value)).outcome())
          .isEqualTo(Outcome.MISSING_KEY);
      assertThat(raw.get(missing)).isEmpty();

      assertThat(Answer.to(connection, PUT).outcome()).isEqualTo(Outcome.OK);
      assertThat(Answer.to(connection, RequestSamples.txn(KEY, value)).outcome())
          .isEqualTo(Outcome.OK);
      assertThat(raw.get(KEY))
          .singleElement()
          .satisfies(pair -> assertThat(pair.getValue().toByteArray()).isEqualTo(value));
    }
  }

  @Test
  void listsKeysIfThereAreAny() throws Exception {
    byte[] behindAll = {(byte) 0xff};
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, follower)) {
      assertThat(Answer.to(connection, PUT).outcome()).isEqualTo(Outcome.OK);

      assertThat(Answer.to(connection, RequestSamples.list(KEY, 500)).outcome())
          .isEqualTo(Outcome.OK);
      assertThat(Answer.to(connection, RequestSamples.list(behindAll, 500)).outcome())
          .isEqualTo(Outcome.MISSING_KEY);
    }
  }

  @Test
  void countsKeysAndListsThemWithoutValues() throws Exception {
    byte[] behindAll = {(byte) 0xff};
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, follower)) {
      assertThat(Answer.to(connection, PUT).outcome()).isEqualTo(Outcome.OK);

      for (Request found : List.of(RequestSamples.count(KEY), RequestSamples.keys(KEY, 9))) {
        assertThat(Answer.to(connection, found).outcome()).isEqualTo(Outcome.OK);
      }
      assertThat(Answer.to(connection, RequestSamples.count(behindAll)).outcome())
          .isEqualTo(Outcome.MISSING_KEY);
    }
  }

  @Test
  void deletesAKeyOnceAndLeavesOneThatExistsAsItIs() throws Exception {
    byte[] key = "deleted".getBytes(StandardCharsets.UTF_8);
    byte[] value = "first".getBytes(StandardCharsets.UTF_8);
    byte[] other = "other".getBytes(StandardCharsets.UTF_8);
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, follower);
        RawEtcd raw = raw(cluster.endpoints().get(0))) {
      assertThat(Answer.to(connection, RequestSamples.put(key, value)).outcome())
          .isEqualTo(Outcome.OK);
      assertThat(Answer.to(connection, RequestSamples.conflict(key, other)).outcome())
          .isEqualTo(Outcome.OK);
      assertThat(raw.get(key))
          .singleElement()
          .satisfies(pair -> assertThat(pair.getValue().toByteArray()).isEqualTo(value));

      assertThat(Answer.to(connection, RequestSamples.delete(key)).outcome()).isEqualTo(Outcome.OK);
      assertThat(raw.get(key)).isEmpty();
      assertThat(Answer.to(connection, RequestSamples.delete(key)).outcome())
          .isEqualTo(Outcome.MISSING_KEY);
    }
  }

  @ParameterizedTest
  @CsvSource({"24", "300", "40000"})
  void deliversEachWriteToEachWatcherInOrder(int valueSize) throws Exception {
    Received received = new Received(3);
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, follower);
        WatchConnection watch = driver.watch(follower, watched(0), 3, received)) {
      watch.ready().toCompletableFuture().get(30, TimeUnit.SECONDS);
      // Neither write is delivered: one is unwatched, and the other too short for a mark.
      Answer.to(connection, PUT).outcome();
      Answer.to(connection, RequestSamples.put(WATCHED, new byte[23])).outcome();
      write(connection, 200, valueSize);

      received.assertReceives(200);
    }
  }

  @Test
  void replaysWritesFromAPastRevision() throws Exception {
    Received received = new Received(2);
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, follower);
        RawEtcd raw = raw(follower)) {
      long revision = raw.revision();
      write(connection, 50, 100);
      try (WatchConnection watch = driver.watch(follower, watched(revision + 1), 2, received)) {
        received.assertReceives(50);
        assertThat(watch.ready()).isDone();
      }
    }
  }

  private static WatchedKeys watched(long revision) {
    return new WatchedKeys(WATCHED, "watchee".getBytes(StandardCharsets.UTF_8), revision);
  }

  private static void write(Connection connection, int count, int valueSize) throws Exception {
    for (long index = 0; index < count; index++) {
      byte[] value = new byte[valueSize];
      WriteMark.write(value, index, 2 * index, 3 * index);
      assertThat(Answer.to(connection, RequestSamples.put(WATCHED, value)).outcome())
          .isEqualTo(Outcome.OK);
    }
  }

  static Scenario putsOf(Data data) {
    Iterations once = new Iterations(1, new IterationLength.Requests(1, false));
    return new ScenarioBuilder()
        .members(3)
        .target(Target.ALL)
        .data(data)
        .warmup(once)
        .measurement(once)
        .build();
  }

  @Test
  void endsEveryRequestByTheTimeoutWhileTheMemberIsSilentAndWorksAgainAfterwards()
      throws Exception {
    ProcessHandle process = EtcdProcesses.member(workRoot, follower.member());
    try (Driver driver = driver(SHORT);
        Connection connection = ready(driver, follower)) {
      EtcdProcesses.pause(process);
      try {
        long sentNs = Time.SYSTEM.nanoTime();
        List<Answer> answers = Answer.toAll(connection, List.of(PUT, RANGE, PUT, RANGE, PUT));
        for (Answer answer : answers) {
          assertThat(answer.outcome()).isEqualTo(Outcome.TIMEOUT);
          assertThat(answer.message()).isEqualTo("no response within the deadline");
        }
        assertThat(sinceNs(sentNs)).isGreaterThanOrEqualTo(SHORT);
        EtcdProcesses.resume(process);
        awaitServed(connection);
        assertThat(answers).allMatch(answer -> answer.times() == 1);
      } finally {
        EtcdProcesses.resume(process);
      }
    }
  }

  private static void awaitServed(Connection connection) throws Exception {
    Await.until("a response", () -> Answer.to(connection, PUT).outcome() == Outcome.OK);
  }

  @Test
  void failsWhatASilentMemberHasNotAnsweredWhenItIsClosed() throws Exception {
    ProcessHandle process = EtcdProcesses.member(workRoot, follower.member());
    try (Driver driver = driver(WAIT_LIMIT)) {
      Connection connection = ready(driver, follower);
      EtcdProcesses.pause(process);
      try {

        List<Answer> answers = Answer.toAll(connection, List.of(PUT, RANGE));
        connection.close();
        for (Answer answer : answers) {
          assertThat(answer.outcome()).isNotIn(Outcome.OK, Outcome.TIMEOUT);
          assertThat(answer.message()).isNotEmpty();
        }
      } finally {
        EtcdProcesses.resume(process);
      }
    }
  }

  @Test
  void endsEveryRequestToAKilledMember() throws Exception {
    try (Cluster single = clusters.open(1, "killed");
        Driver driver = driver(SHORT, single);
        Connection connection = ready(driver, single.endpoints().get(0))) {
      List<Answer> answers = Answer.toAll(connection, Collections.nCopies(50, PUT));
      EtcdProcesses.kill(processOf("killed"));
      for (Answer answer : answers) {
        assertThat(answer.outcome()).isIn(Outcome.OK, Outcome.UNAVAILABLE, Outcome.TIMEOUT);
      }
      for (Answer answer : Answer.toAll(connection, List.of(PUT, RANGE, PUT, RANGE))) {
        assertThat(answer.outcome())
            .as(answer.message())
            .isIn(Outcome.UNAVAILABLE, Outcome.TIMEOUT);
        assertThat(answer.message()).isNotEmpty();
      }
    }
  }

  private List<ProcessHandle> processOf(String cluster) {
    List<ProcessHandle> found =
        EtcdProcesses.etcds(workRoot).stream()
            .filter(p -> p.info().commandLine().orElse("").contains("/" + cluster + "-"))
            .toList();
    assertThat(found).hasSize(1);
    return found;
  }

  @Test
  void carriesTheLargestValueThatAScenarioMayAskFor() throws Exception {
    byte[] key = "large".getBytes(StandardCharsets.UTF_8);
    byte[] value = new byte[Data.MAX_VALUE_BYTES];
    try (Driver driver = driver(TIMEOUT);
        Connection connection = ready(driver, follower);
        RawEtcd raw = raw(follower)) {
      assertThat(Answer.to(connection, RequestSamples.put(key, value)).outcome())
          .isEqualTo(Outcome.OK);
      assertThat(
              Answer.to(connection, RequestSamples.range(key, Consistency.LINEARIZABLE)).outcome())
          .isEqualTo(Outcome.OK);
      assertThat(raw.get(key).get(0).getValue()).isEqualTo(ByteString.copyFrom(value));
    }
  }

  private static Duration sinceNs(long startNs) {
    return Duration.ofNanos(Time.SYSTEM.nanoTime() - startNs);
  }
}
