package org.etcdbench.core.load.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.SlowLink;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.calls.CallSequence;
import org.etcdbench.core.driver.calls.StmCalls;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.scenario.ScenarioRuns;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares STM transactions on a real member with what etcd's Go client sends. */
@QuickSystemTest
class StmIT {
  private static LocalClusters clusters;
  private static Cluster cluster;
  private static RawEtcd raw;

  @BeforeAll
  static void start() throws Exception {
    clusters = EtcdForTests.clusters("stm");
    cluster = clusters.open(1, "stm");
    raw = new RawEtcd(cluster.endpoints().get(0));
  }

  @AfterAll
  static void stop() throws Exception {
    raw.close();
    cluster.close();
    clusters.close();
  }

  @BeforeEach
  void clear() {
    raw.deleteAll();
  }

  private static Plan plan(String settings) throws ProfileException {
    return Profiles.parse(
        "stm.yaml",
        "{ members: 1, warmup: { iterations: 0 }, scenarios: [{ operation: stm, "
            + settings
            + " }] }",
        List.of(),
        MemberNames.ours());
  }

  private static Driver lean(Plan plan) {
    return DriverSamples.open(plan.scenarios().get(0), cluster, true);
  }

  /**
   * Reads a and b, and writes a. Returns the requests, with revisions counted from that of a.
   *
   * @param interference the number of the request before which another client writes b; 0 for none
   */
  private static List<String> requests(Stm.Isolation isolation, int interference) throws Exception {
    raw.put("a", "old");
    long base = raw.revision();
    List<String> sent = new CopyOnWriteArrayList<>();
    Consumer<TxnRequest> observer =
        request -> {
          sent.add(describe(request, base));
          if (sent.size() == interference) {
            raw.put("b", "theirs");
          }
        };
    try (Driver driver = lean(plan("load: 1/1, timeout: 1m"));
        Connection connection = driver.connect(cluster.endpoints().get(0))) {
      CallSequence.Sender observed =
          failed -> observed(((CallSequence.Sender) connection).begin(failed), observer);
      StmCalls calls =
          new StmCalls(observed, new Stm(2, 1, isolation, Stm.Locker.NONE), "", () -> true);
      connection
          .ready()
          .thenComposeAsync(ready -> calls.run(bytes("ab"), bytes("new")), connection.loop())
          .toCompletableFuture()
          .join();
    }
    assertThat(raw.get("a")).containsExactly("new");
    return sent;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static CallSequence observed(CallSequence calls, Consumer<TxnRequest> before) {
    return Reflection.newProxy(
        CallSequence.class,
        (proxy, method, arguments) -> {
          if (method.getName().equals("txn")) {
            before.accept((TxnRequest) arguments[0]);
          }
          return method.invoke(calls, arguments);
        });
  }

  private static String describe(TxnRequest txn, long base) {
    List<String> words = new ArrayList<>();
    for (Compare compare : txn.getCompareList()) {
      assertThat(compare.getTarget()).isEqualTo(Compare.CompareTarget.MOD);
      words.add(
          compare.getKey().toStringUtf8()
              + Map.of(Compare.CompareResult.EQUAL, "=", Compare.CompareResult.LESS, "<")
                  .get(compare.getResult())
              + (compare.getModRevision() == 0 ? "absent" : compare.getModRevision() - base));
    }
    txn.getSuccessList().forEach(operation -> words.add(describe(operation, base)));
    txn.getFailureList().forEach(operation -> words.add("else " + describe(operation, base)));
    return String.join(" ", words);
  }

  private static String describe(RequestOp operation, long base) {
    if (operation.hasRequestPut()) {
      return "put " + operation.getRequestPut().getKey().toStringUtf8();
    }
    RangeRequest read = operation.getRequestRange();
    return (read.getSerializable() ? "stale " : "get ")
        + read.getKey().toStringUtf8()
        + (read.getRevision() == 0 ? "" : "@" + (read.getRevision() - base));
  }

  @ParameterizedTest
  @CsvSource({
    "READ_COMMITTED,        stale a; stale b; put a",
    "REPEATABLE_READS,      stale a; stale b; a=0 b=absent put a",
    "SERIALIZABLE,          get a; stale b@0; a=0 b=absent put a else get a else get b",
    "SERIALIZABLE_SNAPSHOT, get a; stale b@0; a=0 b=absent a<1 put a else get a else get b"
  })
  void eachLevelSendsItsReadsAndComparisons(Stm.Isolation isolation, String expected)
      throws Exception {
    assertThat(String.join("; ", requests(isolation, 0))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "READ_COMMITTED,        ''",
    "REPEATABLE_READS,      stale a; stale b; a=0 b=1 put a",
    "SERIALIZABLE,          a=0 b=1 put a else get a else get b",
    "SERIALIZABLE_SNAPSHOT, a=0 b=1 a<2 put a else get a else get b"
  })
  void aWriteBeforeTheCommitCausesTheRetryOfTheLevel(Stm.Isolation isolation, String retry)
      throws Exception {
    List<String> sent = requests(isolation, 3);

    assertThat(String.join("; ", sent.subList(3, sent.size()))).isEqualTo(retry);
  }

  @ParameterizedTest
  @CsvSource({
    "READ_COMMITTED, 3",
    "REPEATABLE_READS, 3",
    "SERIALIZABLE, 4",
    "SERIALIZABLE_SNAPSHOT, 4"
  })
  void aWriteBetweenTheReadsConflictsOnlyIfTheySeeOneRevision(Stm.Isolation isolation, int count)
      throws Exception {
    assertThat(requests(isolation, 2)).hasSize(count);
  }

  private static RunResult contend(String settings) throws Exception {
    Plan plan =
        plan(
            "key-space: 1, load: 2/6, timeout: 1m, measurement: { iterations: 1, total: 24 }, "
                + settings);
    RunResult run =
        ScenarioRuns.execute(
                Time.SYSTEM,
                new RunListener() {},
                plan.iterationLimit(),
                cluster,
                lean(plan),
                plan.scenarios().get(0),
                1,
                plan.observe(),
                1,
                List.of())
            .run();
    assertThat(run.ok().count()).isEqualTo(24);
    assertThat(raw.all()).singleElement().extracting(KeyValue::getVersion).isEqualTo(24L);
    return run;
  }

  @ParameterizedTest
  @CsvSource({"repeatable-reads, 2", "serializable, 1", "serializable-snapshot, 1"})
  void theMemberCountsTheReportedRetries(String isolation, int requestsPerRetry) throws Exception {
    long before = raw.started("Txn");

    RunResult run = contend("stm-isolation: " + isolation);

    long retries = (raw.started("Txn") - before - 2 * 24) / requestsPerRetry;
    assertThat(run.findings())
        .filteredOn(finding -> finding.code() == Finding.Code.STM_RETRIES)
        .singleElement()
        .extracting(Finding::message)
        .asString()
        .contains("24 transactions", " " + retries + " retr");
  }

  @ParameterizedTest
  @CsvSource({"client, 3", "rpc, 2"})
  void aLockPreventsConflictsAndLeavesNoLease(String locker, int txnsEach) throws Exception {
    long before = raw.started("Txn");
    long granted = raw.counter("etcd_debugging_lease_granted_total");

    contend("stm-locker: " + locker);

    assertThat(raw.started("Txn") - before).isEqualTo(24L * txnsEach);
    assertThat(raw.counter("etcd_debugging_lease_granted_total") - granted).isEqualTo(6);
    assertThat(raw.leases()).isZero();
  }

  @Test
  void aTransactionTimesOutAlthoughEachOfItsRequestsIsInTime() throws Exception {
    Plan plan = plan("load: 1/1, stm-keys: 100, timeout: 1s");
    Scenario test = plan.scenarios().get(0);
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    try (SlowLink link = SlowLink.to(cluster.endpoints().get(0).uri());
        Driver driver = CoordinatedDriver.forStm(lean(plan), test, "", Time.SYSTEM);
        Connection connection = driver.connect(new Endpoint("m1", link.url()))) {
      connection.ready().toCompletableFuture().join();
      link.delayResponses(Duration.ofMillis(50));
      Request request = new Workload(test, "").newRequests().next(0, 0);

      connection.loop().execute(() -> connection.submit(request, completing(outcome)));

      assertThat(outcome.join()).isEqualTo(Outcome.TIMEOUT);
    }
    assertThat(raw.count()).isZero();
  }

  @Test
  void aConflictFailsTheTransactionOnceTheLoadIsStopped() throws Exception {
    Plan plan = plan("load: 1/2, key-space: 1, stm-isolation: repeatable-reads, timeout: 1m");
    Scenario test = plan.scenarios().get(0);
    List<CompletableFuture<Outcome>> outcomes =
        List.of(new CompletableFuture<>(), new CompletableFuture<>());
    try (SlowLink link = SlowLink.to(cluster.endpoints().get(0).uri());
        StmDriver driver = new StmDriver(lean(plan), test, "", Time.SYSTEM);
        Connection connection = driver.connect(new Endpoint("m1", link.url()))) {
      connection.ready().toCompletableFuture().join();
      // both reads are served before either response arrives
      link.delayResponses(Duration.ofSeconds(1));
      driver.stopRetrying();
      Request request = new Workload(test, "").newRequests().next(0, 0);

      connection
          .loop()
          .execute(() -> outcomes.forEach(one -> connection.submit(request, completing(one))));

      assertThat(outcomes)
          .map(CompletableFuture::join)
          .containsExactlyInAnyOrder(Outcome.OK, Outcome.FAILED);
      assertThat(driver.retries()).isZero();
    }
  }

  private static Completion completing(CompletableFuture<Outcome> outcome) {
    return new Completion() {
      @Override
      public void succeeded() {
        outcome.complete(Outcome.OK);
      }

      @Override
      public void failed(Outcome how, String message) {
        outcome.complete(how);
      }
    };
  }
}
