package org.etcdbench.core.verdict.cause;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Cause.Kind;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CausesTest {
  private static final Scenario PUT = ResultSamples.put(3);
  private static final Scenario READ = ResultSamples.range(3, Consistency.LINEARIZABLE);
  private static final double MEAN_MS = 4;

  private final ResultSamples samples = new ResultSamples();

  @Test
  void findsNoBottleneckOnLightlyLoadedMembers() {
    Cause cause = cause(PUT, ObservationsBuilder.members(3));

    assertThat(cause.kind()).isEqualTo(Kind.NONE);
    assertThat(cause.also()).isEmpty();
    assertThat(cause.text())
        .startsWith(
            "no bottleneck found: each client waits for its response, so latency determines throughput (leader CPU 20% of an unknown limit, fsync p99 ");
  }

  private static ObservationsBuilder laggingWatcher(int member) {
    return ObservationsBuilder.members(3)
        .gauge(member, EtcdMetric.SLOW_WATCHERS.id(), 1)
        .counter(member, EtcdMetric.EVENTS.id(), 30_000)
        .commits(member, 30, 2)
        .applies(member, 30, 310);
  }

  @Test
  void namesALaggingWatcherWithItsMemberInsteadOfTheBusyApplyLoop() {
    Cause cause = cause(PUT, laggingWatcher(1));

    assertThat(cause.kind()).isEqualTo(Kind.LAGGING_WATCHER);
    assertThat(cause.watchedMembers()).containsExactly("m1");
    assertThat(cause.also()).isEmpty();
  }

  @Test
  void namesASmallBacklogAndALargeOneOnASlowDisk() {
    assertThat(List.of(laggingWatcher(1).applies(1, 30, 40), laggingWatcher(1).commits(1, 30, 40)))
        .allMatch(observed -> cause(PUT, observed).kind() == Kind.LAGGING_WATCHER);
  }

  @ParameterizedTest
  @CsvSource({"0.9, true", "0.25, true", "0.2, false"})
  void namesAWatcherThatLaggedInAQuarterOfTheScrapesWhateverThePeak(double share, boolean named) {
    ObservationsBuilder observed =
        laggingWatcher(1)
            .varyingGauge(1, EtcdMetric.SLOW_WATCHERS.id(), 100, 6)
            .varyingGauge(1, EtcdMetric.HAS_SLOW_WATCHERS.id(), 1, share);

    assertThat(cause(PUT, observed).kind() == Kind.LAGGING_WATCHER).isEqualTo(named);
  }

  @ParameterizedTest
  @CsvSource({"25, true", "6, false"})
  void namesAWatcherWithoutAStoredShareOnlyIfTheMeanProvesAQuarter(double mean, boolean named) {
    ObservationsBuilder observed =
        laggingWatcher(1).varyingGauge(1, EtcdMetric.SLOW_WATCHERS.id(), 100, mean);

    assertThat(cause(PUT, observed).kind() == Kind.LAGGING_WATCHER).isEqualTo(named);
  }

  @Test
  void doesNotBlameASlowWatcherThatDidNotDelayTheTest() {
    assertThat(
            List.of(
                cause(PUT, laggingWatcher(2)),
                cause(PUT, laggingWatcher(1).applies(1, 2000, 0.1)),
                cause(PUT, laggingWatcher(1).commits(1, 30, 310)),
                cause(PUT, laggingWatcher(1).counter(1, EtcdMetric.EVENTS.id(), 0)),
                cause(PUT, laggingWatcher(1).gauge(1, EtcdMetric.SLOW_WATCHERS.id(), 0)),
                cause(ResultSamples.range(3, Consistency.SERIALIZABLE), laggingWatcher(1))))
        .extracting(Cause::kind)
        .doesNotContain(Kind.LAGGING_WATCHER);
  }

  @Test
  void doesNotKnowWhereNoMetricsWereRead() {
    Cause cause = cause(PUT, run(PUT, null));

    assertThat(cause.kind()).isEqualTo(Kind.UNKNOWN);
    assertThat(cause.timeSplit()).isEmpty();
    assertThat(cause.text()).isEqualTo("members' metrics could not be read");
  }

  @Test
  void hasNoneForAScenarioThatMeasuredNothing() {
    RunResult empty = samples.run(1, List.of());

    assertThat(Causes.of(ResultParts.row(PUT, List.of(empty), new Verdict(List.of())))).isEmpty();
  }

  @Test
  void blamesTheCpusOfAMachineThatAllShare() {
    Cause cause =
        cause(
            PUT,
            ObservationsBuilder.members(3)
                .here(3)
                .machine(93, 4)
                .counter(1, "process_cpu_seconds_total", 9.7));

    assertThat(cause.kind()).isEqualTo(Kind.CPU);
    assertThat(cause.text())
        .startsWith(
            "CPU-bound on a shared host: CPU usage was 97%, including 4% steal time"
                + " (leader CPU 97%, fsync p99 1.00 ms)");
  }

  @Test
  void reportsTheBusiestCoresOfPinnedMembersOnlyIfAllAreKnown() {
    ObservationsBuilder two =
        ObservationsBuilder.members(3).othersOnCores(1, 0).othersOnCores(2, 40);

    assertThat(cause(PUT, two).indicator(Indicator.OTHERS_ON_CORES_PCT)).isEmpty();
    assertThat(cause(PUT, two.othersOnCores(3, 2)).indicator(Indicator.OTHERS_ON_CORES_PCT))
        .hasValue(40);
  }

  @Test
  void saysThatOthersTookTheCpus() {
    Cause cause = onABusyMachine(3, ClusterSnapshot.NONE);

    // three members and the generator each use 0.2 of the two CPUs
    assertThat(cause.indicator(Indicator.OTHERS_BUSY_PCT)).hasValue(56);
    assertThat(cause.text()).contains("including 56% from other processes");
  }

  @Test
  void doesNotBlameOtherProcessesIfMembersAreRemote() {
    Cause cause = onABusyMachine(2, ClusterSnapshot.NONE);

    assertThat(cause.kind()).isEqualTo(Kind.CPU);
    assertThat(cause.indicator(Indicator.OTHERS_BUSY_PCT)).isEmpty();
  }

  @Test
  void doesNotBlameOtherProcessesIfMembersAreUnmonitored() {
    ClusterSnapshot five =
        new ClusterSnapshot(
            null,
            List.of(),
            List.of(MemberStatus.silent("m4", "http://127.0.0.1:1", "it does not answer")),
            null,
            null,
            null,
            "");

    assertThat(onABusyMachine(3, five).indicator(Indicator.OTHERS_BUSY_PCT)).isEmpty();
  }

  @Test
  void doesNotBlameOtherProcessesIfMetricsAreMissing() {
    Cause cause = onABusyMachine(ObservationsBuilder.members(0).here(3), ClusterSnapshot.NONE);

    assertThat(cause.kind()).isEqualTo(Kind.CPU);
    assertThat(cause.indicator(Indicator.OTHERS_BUSY_PCT)).isEmpty();
  }

  private Cause onABusyMachine(int membersHere, ClusterSnapshot before) {
    return onABusyMachine(ObservationsBuilder.members(3).here(membersHere), before);
  }

  private Cause onABusyMachine(ObservationsBuilder watched, ClusterSnapshot before) {
    RunResult run = run(PUT, watched.machine(96, 0).observations());
    List<IterationResult> busy = new ArrayList<>();
    for (IterationResult i : run.iterations()) {
      GeneratorResult own = ResultParts.generator(1_000_000_000, 200_000_000, 10, 100, null, null);
      busy.add(RecordBuilder.copyOf(i).with(IterationResult::generator, own).build());
    }

    return cause(PUT, with(run, before, busy));
  }

  @Test
  void blamesACpuLimitThatThrottledTheLeader() {
    Finding limit = new Finding(Code.CPU_THROTTLED, "m1 may use 0.5 CPUs");

    Cause often = cause(PUT, ObservationsBuilder.members(3).throttled(1, 90), limit);
    assertThat(often.kind()).isEqualTo(Kind.LEADER_CPU);
    assertThat(often.text())
        .startsWith(
            "the leader reached its CPU limit and was throttled in 90% of scheduler periods");
    assertThat(cause(PUT, ObservationsBuilder.members(3).throttled(1, 9), limit).kind())
        .isEqualTo(Kind.NONE);
  }

  @Test
  void doesNotBlameTheGeneratorsMachineForMembersElsewhere() {
    Finding elsewhere =
        new Finding(Code.SHARED_HOST, "all members run on one machine, the generator on another");

    assertThat(cause(PUT, ObservationsBuilder.members(3).machine(99, 0), elsewhere).kind())
        .isEqualTo(Kind.NONE);
  }

  @Test
  void saysThatTheCpusOfASharedMachineWereNotWatched() {
    Cause cause = cause(READ, ObservationsBuilder.members(3).here(1).silentMachine());

    assertThat(cause.kind()).isEqualTo(Kind.NONE);
    assertThat(cause.text())
        .endsWith(
            "(leader CPU 20% of an unknown limit); CPU usage of the host that members share with the generator is unknown");
    assertThat(cause(READ, ObservationsBuilder.members(3).here(1)).text())
        .endsWith("(leader CPU 20%)");
  }

  @Test
  void blamesTheCpuOfALeaderWhoseShareIsKnown() {
    ObservationsBuilder watched =
        ObservationsBuilder.members(3)
            .counter(1, "process_cpu_seconds_total", 36)
            .gauge(1, "go_sched_gomaxprocs_threads", 4);

    Cause cause = cause(READ, watched);

    assertThat(cause.kind()).isEqualTo(Kind.CPU);
    assertThat(cause.text()).isEqualTo("CPU-bound: the leader used 360% CPU (limit 400%)");
  }

  @Test
  void blamesTheLeadersDiskForSlowSyncs() {
    Cause cause =
        ofSlowWrites(
            ObservationsBuilder.members(3).syncs(1, 300, 12).syncs(2, 300, 11).syncs(3, 300, 11));

    assertThat(cause.kind()).isEqualTo(Kind.WAL_FSYNC);
    assertThat(cause.text())
        .matches(
            "limited by the leader's disk: fsync takes 12\\.0 ms of the 1\\d\\.\\d ms mean write latency, fsync p99 12\\.0 ms, mean 12\\.0 ms");
  }

  @Test
  void namesTheMembersWhoseDisksAreSlowerThanTheOthers() {
    Cause leader = ofSlowWrites(ObservationsBuilder.members(3).syncs(1, 300, 12));
    Cause followers =
        ofSlowWrites(ObservationsBuilder.members(3).syncs(2, 300, 12).syncs(3, 300, 12));

    assertThat(leader.label(leader.kind())).isEqualTo("disk of m1");
    assertThat(followers.label(followers.kind())).isEqualTo("disks of m2 and m3");
    assertThat(followers.text())
        .isEqualTo("limited by slow disks: m2 and m3 take 12 ms to sync, against 1.0 ms");
  }

  /** Measured on 3 members: adding 1 ms per sync raised 0.79 ms to 2.97 ms. */
  @Test
  void blamesADiskThatHasBecomeSlowAndNotTheCommitsThatFollow() {
    Cause before = cause(PUT, slowDisk(0.79).commits(2, 100, 8));
    Cause after = cause(PUT, slowDisk(2.97).commits(2, 100, 31));

    assertThat(before.kind()).isEqualTo(Kind.NONE);
    assertThat(after.kind()).isEqualTo(Kind.WAL_FSYNC);
    assertThat(after.also()).isEmpty();
    assertThat(after.text())
        .matches(
            "limited by the leader's disk: fsync takes 2\\.97 ms of the \\d\\.\\d\\d ms mean write latency; also slow backend commits: p99 31\\.0 ms");
  }

  private static ObservationsBuilder slowDisk(double syncMs) {
    return ObservationsBuilder.members(3)
        .syncs(1, 1_000, syncMs)
        .syncs(2, 1_000, syncMs)
        .syncs(3, 1_000, syncMs);
  }

  @Test
  void blamesADiskThatIsSlowAndBusyCpusSecond() {
    Cause cause = cause(PUT, slowDisk(2.97).here(3).machine(92, 0));

    assertThat(cause.kind()).isEqualTo(Kind.WAL_FSYNC);
    assertThat(cause.also()).containsExactly(Kind.CPU);
  }

  /** A sync on a machine without a free CPU is slow too, whatever its disk. */
  @Test
  void blamesBusyCpusAndNotTheSlowSyncsThatTheyMake() {
    ObservationsBuilder watched =
        ObservationsBuilder.members(3).here(3).machine(96, 0).syncs(1, 480, 12).commits(3, 100, 90);

    Cause cause = ofManyClients(watched);

    assertThat(cause.kind()).isEqualTo(Kind.CPU);
    assertThat(cause.also()).isEmpty();
    assertThat(cause.text())
        .startsWith("CPU-bound on a shared host: CPU usage was 96%")
        .endsWith(
            "; also slow WAL syncs: fsync p99 12.0 ms, mean 12.0 ms; also slow backend commits: p99 90.0 ms");
  }

  @Test
  void blamesSlowSyncsWhereNothingElseExplainsThem() {
    Cause cause = ofManyClients(ObservationsBuilder.members(3).syncs(1, 480, 12));

    assertThat(cause.kind()).isEqualTo(Kind.WAL_FSYNC);
    assertThat(cause.text()).startsWith("slow WAL syncs: fsync p99 12.0 ms");
  }

  @Test
  void findsNoBottleneckInThePercentilesOfARateThatWasServed() {
    Cause cause = ofFixedRate(ObservationsBuilder.members(3).syncs(1, 480, 12).commits(3, 100, 30));

    assertThat(cause.kind()).isEqualTo(Kind.NONE);
    assertThat(cause.also()).isEmpty();
    assertThat(cause.text()).containsSubsequence("no bottleneck", "WAL syncs", "backend commits");
  }

  @Test
  void blamesSlowSyncsAtAFixedRateIfAMemberLoggedAStall() {
    ObservationsBuilder stalled =
        ObservationsBuilder.members(3)
            .syncs(1, 480, 12)
            .logged(1, LogEvents.Kind.SLOW_FDATASYNC, 1, 1_200);

    assertThat(ofFixedRate(stalled).kind()).isEqualTo(Kind.WAL_FSYNC);
  }

  /** Writes at 50/s, which take 30 ms. */
  private Cause ofFixedRate(ObservationsBuilder watched) {
    Scenario open =
        PUT.with(
            new OpenLoad(1, new Rate.Constant(50), Arrival.CONSTANT, 100),
            PUT.warmup(),
            PUT.measurement());
    return cause(open, observed(samples.run(PUT, 1, 30, 0), watched.observations()));
  }

  /** Writes of 100 clients, which take 30 ms. */
  private Cause ofManyClients(ObservationsBuilder watched) {
    Scenario clients =
        ScenarioBuilder.copyOf(PUT).members(3).load(new ClosedLoad(100, 100)).build();
    return cause(clients, observed(samples.run(clients, 1, 30, 0), watched.observations()));
  }

  @Test
  void showsEnoughDigitsForAValueJustAboveALimit() {
    assertThat(cause(PUT, ObservationsBuilder.members(3).here(3).machine(85.02, 0)).text())
        .startsWith("CPU-bound on a shared host: CPU usage was 85.02%");
    assertThat(cause(PUT, ObservationsBuilder.members(3).here(3).machine(84.95, 0)).kind())
        .isEqualTo(Kind.NONE);
  }

  @Test
  void blamesTheLeadersDiskThatIsAlwaysSyncing() {
    Cause cause = cause(PUT, ObservationsBuilder.members(3).syncs(1, 9_500, 1));

    assertThat(cause.kind()).isEqualTo(Kind.WAL_FSYNC);
    assertThat(cause.text())
        .isEqualTo("limited by the leader's disk: fsync was running 95% of the time");
  }

  @Test
  void doesNotBlameTheDiskForReads() {
    assertThat(cause(READ, ObservationsBuilder.members(3).syncs(1, 9_500, 1)).kind())
        .isEqualTo(Kind.NONE);
  }

  @Test
  void blamesTheApplyingOfAnyMember() {
    Cause cause = cause(PUT, ObservationsBuilder.members(3).applies(2, 9_300, 1));

    assertThat(cause.kind()).isEqualTo(Kind.APPLY);
    assertThat(cause.text()).isEqualTo("a member was busy applying proposals 93% of the time");
  }

  @Test
  void blamesTheQuorumRoundTrip() {
    Cause cause = cause(PUT, ObservationsBuilder.members(3).roundTrip(2, 2.5).roundTrip(3, 80));

    assertThat(cause.kind()).isEqualTo(Kind.NETWORK);
    assertThat(cause.text())
        .startsWith(
            "limited by the network between members: the quorum round trip takes 2.50 ms of ");
  }

  @Test
  void usesTheRoundTripOfTheQuorumTableInsteadOfEtcdsMetric() {
    RunResult run =
        run(
            PUT,
            ObservationsBuilder.members(3)
                .roundTrip(2, 3)
                .roundTrip(3, 3)
                .measuredRoundTrips(0.36, 0.5)
                .observations());
    QuorumRun table =
        QuorumRun.of(ResultParts.row(PUT, List.of(run), new Verdict(List.of()))).get(0);

    assertThat(cause(PUT, run).kind()).isEqualTo(Kind.NONE);
    assertThat(cause(PUT, run).indicator(Indicator.QUORUM_ROUND_TRIP_MS)).hasValue(0.36);
    assertThat(table.quorum().inOrder().get(1).roundTripMs()).isEqualTo(0.36);
  }

  @Test
  void doesNotBlameTheNetworkForTwoReportsOrForOneRunOfThree() {
    RunResult few =
        run(
            PUT,
            ObservationsBuilder.members(3).roundTrip(2, 2, 3).roundTrip(3, 2, 3).observations());
    RunResult many =
        run(PUT, ObservationsBuilder.members(3).roundTrip(2, 3).roundTrip(3, 3).observations());

    assertThat(cause(PUT, few).kind()).isEqualTo(Kind.NONE);
    assertThat(cause(PUT, many, few, few).kind()).isEqualTo(Kind.NONE);
    assertThat(cause(PUT, many, many, few).kind()).isEqualTo(Kind.NETWORK);
  }

  @Test
  void discardsARoundTripThatIsLongerThanTheRequestsThatWaitForIt() {
    Cause longer = cause(READ, ObservationsBuilder.members(3).measuredRoundTrips(5.98, 6));
    Cause equal = cause(READ, ObservationsBuilder.members(3).measuredRoundTrips(MEAN_MS, 6));

    assertThat(longer.kind()).isEqualTo(Kind.NONE);
    assertThat(longer.indicator(Indicator.QUORUM_ROUND_TRIP_MS)).isEmpty();
    assertThat(equal.kind()).isEqualTo(Kind.NETWORK);
  }

  @Test
  void doesNotBlameSyncsThatAreLongerThanTheWritesThatWaitForThem() {
    assertThat(cause(PUT, slowDisk(7)).kind()).isEqualTo(Kind.NONE);
    assertThat(cause(PUT, slowDisk(7)).timeSplit()).isEmpty();
    assertThat(cause(PUT, ObservationsBuilder.members(3).syncs(1, 300, 7)).kind())
        .isEqualTo(Kind.NONE);
  }

  @Test
  void namesAFollowerOutsideTheQuorumWhoseSyncsAreLongerThanTheWrites() {
    Cause cause = ofSlowWrites(ObservationsBuilder.members(3).syncs(2, 300, 12).syncs(3, 100, 80));

    assertThat(cause.label(cause.kind())).isEqualTo("disks of m2 and m3");
  }

  @Test
  void doesNotBlameTheLeaderForTheSyncsOfItsFollowers() {
    Cause cause = ofSlowWrites(slowDisk(10).syncs(1, 500, 6));

    assertThat(cause.kind()).isEqualTo(Kind.WAL_FSYNC);
    assertThat(cause.text()).contains("10.0 ms").doesNotContain("leader");
  }

  @Test
  void doesNotBlameADiskForAFewSyncs() {
    assertThat(cause(PUT, ObservationsBuilder.members(3).syncs(1, 4, 3)).kind())
        .isEqualTo(Kind.NONE);
    assertThat(cause(PUT, ObservationsBuilder.members(3).syncs(1, 5, 3)).kind())
        .isEqualTo(Kind.WAL_FSYNC);
  }

  @Test
  void doesNotKnowTheBottleneckOfAVeryShortTest() {
    ObservationsBuilder busy = ObservationsBuilder.members(3).here(3).machine(100, 0);

    assertThat(cause(READ, busy).kind()).isEqualTo(Kind.CPU);
    assertThat(cause(READ, busy.lasting(Duration.ofMillis(100))).kind()).isEqualTo(Kind.UNKNOWN);
  }

  /** Writes that take 15 ms. */
  private Cause ofSlowWrites(ObservationsBuilder watched) {
    return cause(PUT, observed(samples.run(PUT, 1, 15, 0), watched.observations()));
  }

  @Test
  void blamesCommitsOfADatabase() {
    Cause cause = cause(PUT, ObservationsBuilder.members(3).commits(3, 100, 30));

    assertThat(cause.kind()).isEqualTo(Kind.BACKEND_COMMIT);
    assertThat(cause.text()).startsWith("slow backend commits: p99 30.0 ms");
  }

  @Test
  void doesNotBlameTheSlowestOfAFewCommits() {
    ObservationsBuilder brief =
        ObservationsBuilder.members(3).commits(1, 15, 2).commits(2, 15, 2).commits(3, 15, 30);

    assertThat(cause(PUT, brief).kind()).isEqualTo(Kind.NONE);
  }

  @Test
  void listsAllBottlenecksInOrder() {
    ObservationsBuilder watched =
        ObservationsBuilder.members(3)
            .here(3)
            .machine(99, 0)
            .syncs(1, 9_500, 1)
            .applies(1, 9_200, 1);

    Cause cause = cause(PUT, watched);

    assertThat(cause.kind()).isEqualTo(Kind.APPLY);
    assertThat(cause.also()).containsExactly(Kind.WAL_FSYNC, Kind.CPU);
    assertThat(cause.text())
        .startsWith(
            "a member was busy applying proposals 92% of the time; also limited by the leader's disk: ");
  }

  @Test
  void blamesTheGeneratorBeforeAllElse() {
    Finding limited = new Finding(Code.GENERATOR_LIMITED, "its busiest thread was busy for 99%");

    Cause cause = cause(PUT, ObservationsBuilder.members(3).syncs(1, 9_500, 1), limited);

    assertThat(cause.kind()).isEqualTo(Kind.GENERATOR);
    assertThat(cause.text())
        .startsWith("limited by the load generator: its busiest thread was busy for 99%");
  }

  @Test
  void blamesAChangeOfLeadershipForWhatFollowed() {
    Finding changed = new Finding(Code.LEADER_CHANGED, "the leader changed from m1 to m2");

    assertThat(cause(PUT, ObservationsBuilder.members(3), changed).text())
        .isEqualTo("the leader changed from m1 to m2");
  }

  @Test
  void blamesAMemberThatWasAwayBeforeTheChangeOfLeadershipThatFollowed() {
    ObservationsBuilder watched =
        ObservationsBuilder.members(3)
            .logged(1, LogEvents.Kind.LATE_HEARTBEAT, 2, 3060)
            .logged(2, LogEvents.Kind.LEADER_LOST, 1, 0);

    Cause cause =
        cause(
            PUT,
            watched,
            new Finding(Code.LEADER_CHANGED, "the leader changed from m1 to m2"),
            new Finding(Code.MEMBER_SILENT, "member m1 did not answer"));

    assertThat(cause.kind()).isEqualTo(Kind.MEMBER);
    assertThat(cause.also()).containsExactly(Kind.LEADER_CHANGE);
    assertThat(cause.text())
        .startsWith(
            "member m1 did not answer; m1 logged in run 1 that a heartbeat was sent late (2 times), max duration 3.06 s; also the leader changed from m1 to m2; m2 logged in run 1 that"
                + " the leader was lost or changed (once)");
  }

  @Test
  void blamesMembersThatWereLostOrStartedAgain() {
    for (Code code : List.of(Code.MEMBER_LOST, Code.MEMBER_RESTARTED)) {
      assertThat(cause(PUT, ObservationsBuilder.members(3), new Finding(code, "m2 it was")).kind())
          .isEqualTo(Kind.MEMBER);
    }
  }

  @Test
  void detectsAFullDatabaseFromErrors() {
    Cause cause =
        cause(PUT, ObservationsBuilder.members(3), new Finding(Code.NO_SPACE, "m1 has 24.0 MiB"));

    assertThat(cause.kind()).isEqualTo(Kind.NO_SPACE);
    assertThat(cause.text()).isEqualTo("the database ran out of space: m1 has 24.0 MiB");
  }

  @Test
  void doesNotSayThatSpaceRanOutWhereTheRunWasStoppedBefore() {
    Finding near =
        new Finding(Code.QUOTA_NEAR, "the load stops at 1.9 GiB to stay below the quota");

    Cause cause = cause(PUT, ObservationsBuilder.members(3), near);

    assertThat(cause.kind()).isEqualTo(Kind.NO_SPACE);
    assertThat(cause.text())
        .isEqualTo(
            "stopped before the database ran out of space: the load stops at 1.9 GiB to stay below the quota");
    assertThat(
            cause(PUT, ObservationsBuilder.members(3), near, new Finding(Code.NO_SPACE, "full"))
                .text())
        .isEqualTo("the database ran out of space: full");
  }

  @Test
  void blamesAnAlarmOfAnotherKind() {
    Finding corrupt = new Finding(Code.ALARM, "the alarm CORRUPT is raised on member 8e9e05c5");

    Cause cause = cause(PUT, ObservationsBuilder.members(3).syncs(1, 9_500, 1), corrupt);

    assertThat(cause.kind()).isEqualTo(Kind.ALARM);
    assertThat(cause.also()).containsExactly(Kind.WAL_FSYNC);
    assertThat(cause.text())
        .startsWith(
            "an alarm was raised: the alarm CORRUPT is raised on member 8e9e05c5; also limited by the leader's disk: ");
  }

  @Test
  void blamesADiskOfWhichAMemberLoggedThatItWasSlow() {
    ObservationsBuilder watched =
        ObservationsBuilder.members(3)
            .logged(2, LogEvents.Kind.SLOW_FDATASYNC, 2, 1300)
            .logged(3, LogEvents.Kind.SLOW_FDATASYNC, 1, 1200);

    Cause cause = cause(PUT, watched);

    assertThat(cause.kind()).isEqualTo(Kind.WAL_FSYNC);
    assertThat(cause.text())
        .isEqualTo(
            "slow WAL syncs: m2 logged in run 1 that a WAL sync was slow (2 times), max duration"
                + " 1.30 s; 3 such events across all logs");
  }

  @Test
  void addsWhatMembersLoggedToWhatMetricsSay() {
    ObservationsBuilder watched =
        ObservationsBuilder.members(3)
            .here(3)
            .machine(93, 4)
            .applies(1, 9_300, 1)
            .gauge(1, "proposals_unapplied", 1_234)
            .logged(1, LogEvents.Kind.SLOW_APPLY, 7, 412)
            .logged(1, LogEvents.Kind.LATE_HEARTBEAT, 1, 250);

    assertThat(cause(PUT, watched).text())
        .startsWith(
            "a member was busy applying proposals 93% of the time, up to 1234 proposals committed but not yet"
                + " applied; m1 logged in run 1 that a request took too long to apply (7 times), max duration 412 ms; also CPU-bound on a shared host")
        .endsWith("; m1 logged in run 1 that a heartbeat was sent late (once), duration 250 ms");
  }

  @Test
  void distinguishesRejectionsFromOtherErrors() {
    assertThat(failing("etcdserver: mvcc: database space exceeded").kind())
        .isEqualTo(Kind.NO_SPACE);
    assertThat(failing("etcdserver: too many requests").text())
        .startsWith(
            "members fell behind in applying proposals: 3 requests failed with \"etcdserver: too many requests\"");
    assertThat(failing("no answer within the deadline").kind()).isEqualTo(Kind.ERRORS);
  }

  @Test
  void doesNotCallErrorsWhatIsExplainedAlready() {
    assertThat(failing("etcdserver: too many requests").also()).isEmpty();
    assertThat(failing("etcdserver: too many requests").text())
        .endsWith(", up to 5001 proposals committed but not yet applied");
  }

  private Cause failing(String text) {
    RunResult run =
        run(
            PUT,
            ObservationsBuilder.members(3).gauge(2, "proposals_unapplied", 5_001).observations());
    List<IterationResult> iterations = new ArrayList<>();
    for (IterationResult i : run.iterations()) {
      iterations.add(
          RecordBuilder.copyOf(i)
              .with(IterationResult::errorTexts, Map.of(text, 1L))
              .with(IterationResult::generator, null)
              .build());
    }
    RunResult failed = with(run, ClusterSnapshot.NONE, iterations);
    Finding errors = new Finding(Code.ERRORS, "3 of 1500 requests failed");
    return Causes.of(ResultParts.row(PUT, List.of(failed), new Verdict(List.of(errors))))
        .orElseThrow();
  }

  private static RunResult with(RunResult run, ClusterSnapshot before) {
    return with(run, before, run.iterations());
  }

  private static RunResult with(
      RunResult run, ClusterSnapshot before, List<IterationResult> iterations) {
    return ResultParts.run(iterations)
        .with(RunResult::before, before)
        .with(RunResult::observed, run.observed())
        .with(RunResult::findings, run.findings())
        .build();
  }

  @Test
  void takesTheMedianOverRuns() {
    Cause cause =
        cause(
            PUT,
            run(PUT, ObservationsBuilder.members(3).syncs(1, 100, 1).observations()),
            run(PUT, ObservationsBuilder.members(3).syncs(1, 100, 90).observations()),
            run(PUT, ObservationsBuilder.members(3).syncs(1, 100, 1.4).observations()));

    assertThat(cause.indicator(Indicator.FSYNC_MEAN_MS)).hasValue(1.4);
    assertThat(cause.kind()).isEqualTo(Kind.NONE);
  }

  @Test
  void splitsTheTimeOfAWrite() {
    ObservationsBuilder watched =
        ObservationsBuilder.members(3)
            .syncs(1, 1000, 0.8)
            .syncs(2, 1000, 1.1)
            .syncs(3, 1000, 1.9)
            .roundTrip(2, 0.3)
            .roundTrip(3, 0.5)
            .applies(1, 1000, 0.05);

    String split = cause(PUT, watched).timeSplit();

    assertThat(split)
        .matches(
            "Mean latency 3\\.\\d\\d ms: 0\\.80 ms for the leader's WAL sync, 1\\.40 ms in parallel for the quorum's WAL sync"
                + " \\(including a 0\\.30 ms round trip\\), 0\\.050 ms to apply; the remaining 2\\.\\d\\d ms is spent waiting for batches, queues or CPU");
  }

  @Test
  void takesTheFollowerThatCompletesTheQuorum() {
    ObservationsBuilder watched =
        ObservationsBuilder.members(5)
            .syncs(2, 9, 1.0)
            .syncs(3, 9, 9)
            .syncs(4, 9, 2.0)
            .syncs(5, 9, 7);

    Cause cause = cause(ResultSamples.put(5), watched);

    assertThat(cause.indicator(Indicator.QUORUM_FSYNC_MEAN_MS)).hasValue(2);
  }

  /** Metrics from three of five members cannot identify the two fastest followers. */
  @Test
  void doesNotGuessTheQuorumOfUnmonitoredMembers() {
    ObservationsBuilder watched = ObservationsBuilder.members(3).syncs(2, 9, 1.5).syncs(3, 9, 2.5);
    MemberStatus other = ResultParts.member("m4", "http://m4", "4").build();
    ClusterSnapshot before =
        new ClusterSnapshot(null, statuses(3).members(), List.of(other), List.of(), null, null, "");

    Cause cause = cause(PUT, with(run(PUT, watched.observations()), before));

    assertThat(cause.indicator(Indicator.QUORUM_FSYNC_MEAN_MS)).isEmpty();
  }

  /** Three voters need one follower for a quorum; four would need two. */
  @Test
  void doesNotCountALearnerForTheQuorum() {
    ObservationsBuilder watched =
        ObservationsBuilder.members(4)
            .syncs(2, 9, 1.5)
            .syncs(3, 9, 9)
            .syncs(4, 9, 1.1)
            .roundTrip(2, 0.5)
            .roundTrip(3, 0.9)
            .roundTrip(4, 0.1)
            .learner(4);

    Cause known = cause(PUT, with(run(PUT, watched.observations()), statuses(4)));
    assertThat(known.indicator(Indicator.QUORUM_FSYNC_MEAN_MS)).hasValue(1.5);
    assertThat(known.indicator(Indicator.QUORUM_ROUND_TRIP_MS)).hasValue(0.5);

    // without member IDs, the learner m4 cannot be matched to a peer
    Cause unknown = cause(PUT, watched);
    assertThat(unknown.indicator(Indicator.QUORUM_FSYNC_MEAN_MS)).hasValue(1.5);
    assertThat(unknown.indicator(Indicator.QUORUM_ROUND_TRIP_MS)).isEmpty();
  }

  @Test
  void doesNotCountALearnerForTheQuorumThatIsOnlyListed() {
    ObservationsBuilder watched =
        ObservationsBuilder.members(3).roundTrip(2, 0.5).roundTrip(3, 0.9).roundTrip(7, 0.1);
    ClusterSnapshot listed =
        new ClusterSnapshot(
            null,
            List.of(),
            List.of(),
            List.of(new MemberEntry("7", "new", List.of(), List.of(), true)),
            null,
            null,
            "");

    Cause cause = cause(PUT, with(run(PUT, watched.observations()), listed));

    assertThat(cause.indicator(Indicator.QUORUM_ROUND_TRIP_MS)).hasValue(0.5);
  }

  /** Members m1 to mN, whose ids are their numbers. */
  private static ClusterSnapshot statuses(int count) {
    List<MemberStatus> members = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      members.add(ResultParts.member("m" + i, "http://m" + i, "" + i).build());
    }
    return ClusterSnapshot.of(members);
  }

  @Test
  void doesNotGuessTheQuorumWhereAMemberIsUnknown() {
    Observations two = ObservationsBuilder.members(3).observations();
    List<MemberMetrics> members = new ArrayList<>(two.members());
    members.set(
        2,
        new MemberMetrics(
            "m3", "http://127.0.0.1:1/metrics", null, null, 0, 9, "refused", false, Map.of()));

    Cause cause =
        cause(
            PUT,
            run(
                PUT,
                ResultParts.observations(members)
                    .with(Observations::machine, two.machine())
                    .build()));

    assertThat(cause.indicator(Indicator.QUORUM_FSYNC_MEAN_MS)).isEmpty();
    assertThat(cause.indicator(Indicator.FSYNC_MEAN_MS)).isPresent();
  }

  private Cause cause(Scenario scenario, ObservationsBuilder watched, Finding... findings) {
    return cause(scenario, run(scenario, watched.observations(), findings));
  }

  private static Cause cause(Scenario scenario, RunResult... runs) {
    List<Finding> findings =
        List.of(runs).stream().flatMap(run -> run.findings().stream()).toList();
    return Causes.of(ResultParts.row(scenario, List.of(runs), new Verdict(findings))).orElseThrow();
  }

  private RunResult run(Scenario scenario, @Nullable Observations observed, Finding... findings) {
    return observed(samples.run(scenario, 1, MEAN_MS, 0, findings), observed);
  }

  private static RunResult observed(RunResult run, @Nullable Observations observed) {
    return RecordBuilder.copyOf(run).with(RunResult::observed, observed).build();
  }
}
