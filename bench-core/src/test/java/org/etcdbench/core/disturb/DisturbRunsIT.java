package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.plan.Script;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeated and alternating runs of a script, on real members. */
@SystemTest
class DisturbRunsIT {

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  /** Real time, without the long wait after the last event. */
  private static final class WithoutCalm implements Time {
    @Override
    public long nanoTime() {
      return SYSTEM.nanoTime();
    }

    @Override
    public Instant now() {
      return SYSTEM.now();
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
      SYSTEM.sleep(duration.equals(DisturbPlan.CALM) ? Duration.ofMillis(200) : duration);
    }

    @Override
    public void sleepUntil(long atNs) throws InterruptedException {
      SYSTEM.sleepUntil(atNs);
    }
  }

  private static DisturbPlan twice(String... events) throws ProfileException {
    Plan plan =
        Profiles.parse(
            "runs.yaml",
            "{ members: 1, generator-warmup: 0s, scenarios: [{ operation: put, target: all, rate: 200 }] }",
            List.of(ProfileOverride.parse("runs=2")),
            MemberNames.ours());
    return new DisturbPlan(plan, Script.parse(List.of(events)), Map.of(), false);
  }

  @Test
  void configurationsAlternateAndEachRunHasItsOwnMembers() throws Exception {
    DisturbPlan disturb = twice("snapshot-m1@300ms");
    List<String> turns = new ArrayList<>();
    DisturbListener listener =
        new DisturbListener() {
          @Override
          public void runStarted(int variant, int run, int runs) {
            turns.add("AB".substring(variant, variant + 1) + run);
          }
        };
    LocalSettings settings = EtcdForTests.settings(EtcdForTests.any(), workRoot);
    try (LocalClusters first = LocalClusters.prepare(settings, Time.SYSTEM);
        LocalClusters second = LocalClusters.prepare(settings, Time.SYSTEM)) {

      List<Benchmark.End> ends =
          DisturbBenchmark.inTurn(
              Stream.of(first, second)
                  .map(
                      clusters ->
                          Plans.session(
                              "it", clusters, "test", new WithoutCalm(), new RunListener() {}))
                  .map(session -> new DisturbBenchmark(disturb, session, listener))
                  .toList());

      assertThat(turns).containsExactly("A1", "B1", "B2", "A2");
      assertThat(ends).hasSize(2).allSatisfy(end -> assertTwoRuns(end.result()));
    }
  }

  @Test
  void anInterruptedStallIsAStepButNoTestOfLeases() throws Exception {
    Components.program("strace");
    DisturbPlan disturb = twice("stall-m1=500ms@300ms", "stall-m1=10m@+100ms");
    DisturbListener interrupts =
        new DisturbListener() {
          private int stalls;

          @Override
          public void stallStarted(double atSeconds, String what) {
            if (++stalls == 2) {
              Thread.currentThread().interrupt();
            }
          }
        };
    LocalSettings settings = EtcdForTests.syncing(EtcdForTests.any(), workRoot);
    try (LocalClusters clusters = LocalClusters.prepare(settings, Time.SYSTEM)) {
      Session session =
          Plans.session("it", clusters.allowingStalls(), "test", Time.SYSTEM, new RunListener() {});

      BenchResult result = new DisturbBenchmark(disturb, session, interrupts).run().result();

      assertThat(result.status()).isEqualTo(BenchResult.Status.INTERRUPTED);
      assertThat(result.disturbed().map(DisturbResult::leases).map(LeaseAudit::leaderStallSeconds))
          .hasValue(0.5);
      assertThat(result.disturbed().orElseThrow().steps())
          .hasSize(2)
          .allMatch(step -> step.failed().isEmpty());
    }
  }

  @Test
  void killingTheOnlyConnectedMemberIsNotMeasuredAndTheAuditUsesEveryMember() throws Exception {
    Plan plan =
        Profiles.parse(
            "one.yaml",
            "{ members: 3, generator-warmup: 0s, scenarios: [{ operation: put, target: m2, conns: 1, rate: 100 }] }",
            List.of(),
            MemberNames.ours());
    DisturbPlan disturb =
        new DisturbPlan(plan, Script.parse(List.of("kill-m2@2s")), Map.of(), false);

    try (LocalClusters clusters =
        LocalClusters.prepare(EtcdForTests.settings(EtcdForTests.any(), workRoot), Time.SYSTEM)) {
      Session session = Plans.session("it", clusters, "test", Time.SYSTEM, new RunListener() {});
      BenchResult result =
          new DisturbBenchmark(disturb, session, new DisturbListener() {}).run().result();

      assertThat(
              result.disturbed().orElseThrow().steps().get(0).impacts().get(0).unmeasuredSeconds())
          .isPositive();
      assertThat(result.scenarios().get(1).runs().get(0).pinned())
          .containsExactly("m1=1", "m2=1", "m3=1");
    }
  }

  private static void assertTwoRuns(BenchResult result) {
    assertThat(result.status()).isEqualTo(BenchResult.Status.COMPLETE);
    assertThat(result.disturbed().orElseThrow().steps())
        .extracting(DisturbStep::runNumber)
        .containsExactly(1, 2);
    List<RunResult> runs = result.scenarios().get(0).runs();
    assertThat(runs).extracting(RunResult::run).containsExactly(1, 2);
    assertThat(runs.get(1).before().answered())
        .singleElement()
        .extracting(MemberStatus::revision)
        .isEqualTo(1L);
  }
}
