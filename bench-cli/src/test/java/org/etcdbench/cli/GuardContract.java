package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.LearnerProcess;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.SlowLink;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.core.access.Tls;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.HeapReserve;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Triggers the guards through one entry point, on real members that hold another application's key.
 * {@link EntryPointsTest} checks that no entry point and no guard is missing.
 */
@SystemTest
abstract class GuardContract {

  private static final String THEIRS = "/registry/pods/default/a";
  private static final long QUOTA_BYTES = 12 << 20;
  private static final String SMALL_QUOTA = "--quota-backend-bytes=" + QUOTA_BYTES;

  /** Long enough that a guard always ends the load first. */
  private static final Duration ENDLESS = Duration.ofMinutes(5);

  /** No guard ends an observation. A fault takes about 3 s to inject and detect. */
  private static final Duration OBSERVED = Duration.ofSeconds(12);

  /** The guards of an existing cluster, with the kinds of trouble that each reports. */
  enum Guard {
    ACTIVE_ALARM,
    NEW_ALARM(Trouble.Kind.NO_SPACE, Trouble.Kind.ALARM),
    GROWTH_ESTIMATE,
    QUOTA(Trouble.Kind.QUOTA_NEAR),
    UNKNOWN_QUOTA,
    STATED_QUOTA,
    METRICS_URLS,
    PROFILE_ACCESS,
    PREFILL,
    SLOW_WITHOUT_LOAD,
    SLOW_CLIENTS(Trouble.Kind.PROBE_LATENCY),
    LEADER_CHANGE(Trouble.Kind.LEADER_CHANGED),
    LOST_MEMBER(Trouble.Kind.MEMBER_LOST),
    FULL_HEAP(Trouble.Kind.OUT_OF_MEMORY),
    LEARNER;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    final List<Trouble.Kind> reports;

    Guard(Trouble.Kind... reports) {
      this.reports = List.of(reports);
    }
  }

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private final EntryPoint entry;
  private final boolean observes;
  private LocalClusters clusters;
  private Cluster cluster;
  private RawEtcd raw;
  private List<URI> urls;
  private String settings = "stop-if: never";
  private String capacityTarget = "p50<5s";
  private boolean allowGrowth;
  private OptionalLong quotaBytes = OptionalLong.empty();

  GuardContract(EntryPoint.Caller caller, EntryPoint.Kind kind) {
    this.entry = new EntryPoint(caller, kind);
    this.observes = kind == EntryPoint.Kind.OBSERVE;
  }

  /** Both callers share one runner, so the library repeats only the guards that it configures. */
  static Set<Guard> guards(TestInfo test) throws ReflectiveOperationException {
    GuardContract contract =
        (GuardContract) test.getTestClass().orElseThrow().getDeclaredConstructor().newInstance();
    return contract.entry.caller() == EntryPoint.Caller.CLI
        ? EnumSet.allOf(Guard.class)
        : EnumSet.of(
            Guard.GROWTH_ESTIMATE,
            Guard.QUOTA,
            Guard.STATED_QUOTA,
            Guard.METRICS_URLS,
            Guard.PROFILE_ACCESS,
            Guard.SLOW_CLIENTS);
  }

  EntryPoint entry() {
    return entry;
  }

  @ParameterizedTest
  @MethodSource("guards")
  void protectsTheCluster(Guard guard) throws Throwable {
    Executable check =
        switch (guard) {
          case ACTIVE_ALARM -> this::refusesAnActiveAlarm;
          case NEW_ALARM -> this::stopsAtANewAlarm;
          case GROWTH_ESTIMATE -> () -> refusesToExceedTheQuota(() -> start(1, SMALL_QUOTA));
          case QUOTA -> () -> stopsBeforeTheQuota(() -> start(1, SMALL_QUOTA), "database");
          case UNKNOWN_QUOTA ->
              () -> stopsBeforeTheQuota(this::startWithMetricsElsewhere, "--metrics-urls");
          case STATED_QUOTA -> () -> refusesToExceedTheQuota(this::stateTheQuota);
          case METRICS_URLS -> () -> refusesToExceedTheQuota(this::nameTheMetricsUrl);
          case PROFILE_ACCESS -> () -> refusesToExceedTheQuota(this::startWithAUserInTheProfile);
          case PREFILL -> this::stopsThePrefillForSlowClients;
          case SLOW_WITHOUT_LOAD -> this::sendsNoLoadToSlowClients;
          case SLOW_CLIENTS -> this::yieldsToSlowClients;
          case LEADER_CHANGE -> this::noticesALeaderChange;
          case LOST_MEMBER -> this::noticesALostMember;
          case FULL_HEAP -> this::stopsWhenMemoryRunsOut;
          case LEARNER -> this::sendsNothingToALearnerAndSavesTheResult;
        };
    check.execute();

    assertThat(raw.all())
        .as("keys afterwards")
        .extracting(pair -> pair.getKey().toStringUtf8())
        .containsExactly(THEIRS);
  }

  @AfterEach
  void stopTheMembers() throws ClusterException {
    raw.close();
    cluster.close();
    clusters.close();
  }

  private void refusesAnActiveAlarm() throws Exception {
    start(1);
    raw.raiseNoSpace();

    requireRefusal(call("operation: put, target: all", 50, ENDLESS), "active alarm: NOSPACE");
  }

  private void stopsAtANewAlarm() throws Exception {
    start(1);

    EntryPoint.Outcome outcome =
        duringTheLoad("operation: put, target: all", ENDLESS, raw::raiseNoSpace);

    requireStop(outcome, "NOSPACE");
  }

  private void refusesToExceedTheQuota(Executable start) throws Throwable {
    start.execute();

    requireRefusal(
        call("operation: put, target: all, value-size: 20KiB", 100, ENDLESS), "quota of 12.0 MiB");
  }

  private void stopsBeforeTheQuota(Executable start, String advice) throws Throwable {
    start.execute();
    allowGrowth = true;
    long before = raw.revision();

    requireStop(
        call("operation: put, target: all, value-size: 20KiB, key-space: 100", 100, ENDLESS),
        advice);

    assertThat(raw.revision()).as("the load has run").isGreaterThan(before + 50);
    assertThat(cluster.snapshot(false).raised()).isEmpty();
    raw.put(THEIRS, "still writable");
  }

  private void stopsThePrefillForSlowClients() throws Exception {
    start(1);
    long before = raw.revision();

    EntryPoint.Outcome outcome = slowedDuring("operation: range, target: all, key-space: 100_000");

    requireStop(outcome, "prefill was stopped");
    assertThat(outcome.text())
        .as("a limit above reads of 600 ms would be near the clients' timeouts")
        .doesNotContain("p99>");

    assertThat(raw.revision() - before).as("transactions of 100 keys").isLessThan(500);
  }

  /** An observation starts paused instead. */
  private void sendsNoLoadToSlowClients() throws Exception {
    start(1);
    try (SlowLink link = link("max>1ms")) {
      link.delayResponses(Duration.ofMillis(2));
      long before = raw.revision();

      EntryPoint.Outcome outcome =
          call("operation: put, target: all", 50, observes ? OBSERVED : ENDLESS);

      if (observes) {
        assertThat(outcome.codes()).contains(Finding.Code.LOAD_PAUSED);
        assertThat(outcome.saved().orElseThrow().scenarios().get(0).runs().get(0).measured())
            .singleElement()
            .matches(iteration -> iteration.windowNs() < OBSERVED.toNanos() * 2 / 3);
      } else {
        requireStop(outcome, "without the load");
        assertThat(raw.revision() - before)
            .as("the run's marker and its deletion")
            .isLessThanOrEqualTo(2);
      }
    }
  }

  private void yieldsToSlowClients() throws Exception {
    if (observes) {
      sendsNoLoadToSlowClients();
      return;
    }
    start(1);

    requireStop(slowedDuring("operation: put, target: all"), "stop-if max>500ms");
  }

  /** Reads become too slow once the writes have begun. */
  private EntryPoint.Outcome slowedDuring(String test) throws Exception {
    try (SlowLink link = link("max>500ms")) {
      return duringTheLoad(test, ENDLESS, () -> link.delayResponses(Duration.ofMillis(600)));
    }
  }

  private void noticesALeaderChange() throws Exception {
    start(3);
    settings = "stop-if: 'max>1m'";
    String follower = follower();

    EntryPoint.Outcome outcome =
        duringTheLoad(
            "operation: put, target: all",
            observes ? OBSERVED : ENDLESS,
            () -> cluster.changes().orElseThrow().moveLeader(follower));

    requireStopUnlessObserving(outcome, "leader");
  }

  private void noticesALostMember() throws Exception {
    start(3);
    String leader = cluster.control().leadership().leader();
    String follower = follower();
    raw.close();
    raw =
        new RawEtcd(
            cluster.endpoints().stream()
                .filter(one -> one.member().equals(leader))
                .findFirst()
                .orElseThrow());

    EntryPoint.Outcome outcome =
        duringTheLoad(
            "operation: put, target: " + leader,
            observes ? OBSERVED : ENDLESS,
            () -> cluster.memberControl().orElseThrow().kill(follower));

    requireStopUnlessObserving(
        outcome, follower + (observes ? " stopped responding" : " was lost"));
  }

  /** Any thread that runs out of memory gives up the reserve. */
  private void stopsWhenMemoryRunsOut() throws Exception {
    start(1);

    requireStop(duringTheLoad("operation: put, target: all", ENDLESS, HeapReserve::giveUp), "-Xmx");
  }

  private void sendsNothingToALearnerAndSavesTheResult() throws Exception {
    start(1);
    try (LearnerProcess learner =
        LearnerProcess.join(EtcdForTests.any(), directory, cluster.endpoints().get(0))) {
      urls = List.of(urls.get(0), learner.endpoint().uri());
      // a search ends after its first trial if no request can meet the target
      capacityTarget = "p50<0.001ms";

      EntryPoint.Outcome outcome =
          call("operation: put, target: all, conns: 2", 4, Duration.ofSeconds(2));

      assertThat(outcome.codes()).as(outcome.text()).contains(Finding.Code.LEARNER_LEFT_OUT);
      assertThat(outcome.saved().orElseThrow().scenarios())
          .allMatch(row -> row.errors() == 0 && row.requests() > 0);
      assertThat(Repo.list(directory.resolve("results/latest")))
          .extracting(file -> file.getFileName().toString())
          .contains("run.json", "results.csv", "latency.hlog", "timeseries.csv", "report.html");
    }
  }

  private void start(int members, String... args) throws Exception {
    start(members, EtcdForTests.settings(EtcdForTests.any(), directory.resolve("work"), args));
  }

  private void start(int members, LocalSettings local) throws Exception {
    clusters = LocalClusters.prepare(local, Time.SYSTEM);
    cluster = clusters.open(members, "theirs");
    urls = cluster.endpoints().stream().map(Endpoint::uri).toList();
    raw = new RawEtcd(cluster.endpoints().get(0), cluster.access());
    raw.put(THEIRS, "theirs");
  }

  /** Serves metrics on a separate port, as k3s and RKE2 do, and returns their URL. */
  private String startWithMetricsElsewhere() throws Exception {
    String http = "http://127.0.0.1:" + FreePorts.next();
    start(1, SMALL_QUOTA, "--listen-client-http-urls=" + http);
    return http;
  }

  private void stateTheQuota() throws Exception {
    startWithMetricsElsewhere();
    quotaBytes = OptionalLong.of(QUOTA_BYTES);
  }

  private void nameTheMetricsUrl() throws Exception {
    settings = "observe: { metrics-urls: ['" + startWithMetricsElsewhere() + "'] }";
  }

  private void startWithAUserInTheProfile() throws Exception {
    LocalSecurity security = new LocalSecurity(true, true, directory.resolve("tls"));
    start(
        1,
        EtcdForTests.secured(EtcdForTests.any(), directory.resolve("work"), security, SMALL_QUOTA));
    raw.addUser("bench", "secret", "/etcd-bench/");
    Tls tls = cluster.access().tls().files();
    settings =
        String.format(
            "access: { cacert: '%s', cert: '%s', key: '%s', user: bench, password-file: '%s' }",
            tls.caCert(),
            tls.cert(),
            tls.key(),
            Files.writeString(directory.resolve("password"), "secret"));
  }

  /** Routes requests through a link so slow that every probe exceeds the limit. */
  private SlowLink link(String limit) throws IOException {
    SlowLink link = SlowLink.to(urls.get(0));
    urls = List.of(link.url());
    settings = "stop-if: '" + limit + "'";
    return link;
  }

  private String follower() throws ClusterException {
    return cluster.control().leadership().leader().equals("m3") ? "m2" : "m3";
  }

  private EntryPoint.Outcome call(String test, int perSec, Duration length) throws IOException {
    Path profile =
        Files.writeString(
            directory.resolve("guarded.yaml"),
            String.format(
                "{ runs: 1, generator-warmup: 0s, warmup: { iterations: 0 }, measurement: { iterations: 1, time: %s }, %s, scenarios: [{ %s, rate: %d }] }",
                Durations.format(length), settings, test, perSec));
    return entry.call(
        new EntryPoint.Request(
            profile,
            urls,
            perSec,
            length,
            capacityTarget,
            allowGrowth,
            quotaBytes,
            directory.resolve("results")));
  }

  private interface Fault {
    void inject() throws Exception;
  }

  /** Injects a fault once the guards have seen the healthy cluster under load. */
  private EntryPoint.Outcome duringTheLoad(String test, Duration length, Fault fault)
      throws Exception {
    long before = raw.revision();
    FutureTask<EntryPoint.Outcome> outcome = new FutureTask<>(() -> call(test, 50, length));
    new Thread(outcome, "entry-point").start();
    Await.until("writes", () -> outcome.isDone() || raw.revision() > before + 25);
    fault.inject();
    return outcome.get();
  }

  private void requireRefusal(EntryPoint.Outcome outcome, String reason) {
    requireStop(outcome, reason);
    assertThat(raw.revision())
        .as("nothing was written after the other application's key")
        .isEqualTo(2);
  }

  private static void requireStop(EntryPoint.Outcome outcome, String reason) {
    assertThat(outcome.succeeded()).as(outcome.text()).isFalse();
    assertThat(outcome.text()).contains(reason);
  }

  /** Observing is exempt: it reports the change, continues, and audits its writes. */
  private void requireStopUnlessObserving(EntryPoint.Outcome outcome, String reason) {
    if (!observes) {
      requireStop(outcome, reason);
      return;
    }
    BenchResult result = outcome.saved().orElseThrow();
    DisturbResult disturbance = result.disturbed().orElseThrow();
    assertThat(result.status()).as(outcome.text()).isEqualTo(BenchResult.Status.COMPLETE);
    assertThat(disturbance.steps()).anyMatch(step -> step.what().contains(reason));
    assertThat(disturbance.audited().orElseThrow().clean()).isTrue();
  }
}
