package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.run.RecordingListener;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs benchmarks on members that are at or near their quota. */
@SystemTest
class QuotaIT extends RunsOnExistingMembers {
  private static final long MIB = 1 << 20;

  /** A wrong {@code --quota} is the one way for a load to fill a database by itself. */
  private static final MemberFacts OVERSTATED =
      member -> Optional.of(new MemberFacts.Facts(OptionalLong.of(1024 * MIB), Map.of()));

  private static final String QUOTA = "--quota-backend-bytes=";

  @Test
  void endsCleanlyWhenSpaceRunsOutAndSaysWhatIsLeftToDo() throws Exception {
    try (LocalClusters local = local("3.5", QUOTA + 24 * MIB);
        Cluster cluster = local.open(1, "theirs");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      raw.put("theirs", "theirs");

      Benchmark.End end =
          run(
              puts(1, 20_000, new IterationLength.Time(Duration.ofSeconds(60))),
              existing(cluster, Set.of(), OVERSTATED),
              2);

      // the second run is refused, and what the first measured is kept
      assertThat(end.result().status()).isEqualTo(Status.FAILED);
      assertThat(end.failed())
          .hasValueSatisfying(t -> assertThat(t).contains("active alarm: NOSPACE"));
      RunResult run = onlyRun(end.result());
      assertThat(run.measured().get(0).windowNs())
          .as("the load ended early")
          .isLessThan(Duration.ofSeconds(60).toNanos());
      ScenarioResult row = end.result().scenarios().get(0);
      assertThat(BusyMachine.otherMainCauseOf(row)).isEqualTo(Cause.Kind.NO_SPACE);
      assertThat(row.foundCause().orElseThrow().text())
          .contains("the database ran out of space: ", "NOSPACE");
      assertThat(run.ok().count()).isPositive();
      assertThat(of(run, Code.NO_SPACE))
          .anySatisfy(text -> assertThat(text).contains("NOSPACE on member", "database size is "))
          .anySatisfy(text -> assertThat(text).contains("mvcc: database space exceeded"));
      assertThat(of(run, Code.LEFT_BEHIND)).isEmpty();
      assertThat(of(run, Code.AFTERMATH))
          .singleElement()
          .satisfies(
              text ->
                  assertThat(text)
                      .contains(
                          "NOSPACE alarm is active on member", "etcdctl alarm disarm", "--allow-"));
      assertThat(raw.get("theirs")).containsExactly("theirs");
      assertThat(raw.count()).isEqualTo(1);
    }
  }

  @Test
  void freesAFullClusterIfThatIsAllowed() throws Exception {
    try (LocalClusters local = local("3.5", QUOTA + 24 * MIB);
        Cluster cluster = local.open(3, "theirs");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      Set<Allowance> all = Set.of(Allowance.COMPACT, Allowance.DEFRAG, Allowance.DISARM);

      Benchmark.End end =
          run(
              puts(3, 20_000, new IterationLength.Time(Duration.ofSeconds(60))),
              existing(cluster, all, OVERSTATED),
              1);

      RunResult run = onlyRun(end.result());
      assertThat(of(run, Code.NO_SPACE)).isNotEmpty();
      assertThat(String.join("\n", of(run, Code.AFTERMATH)))
          .contains(
              "history of all keys was compacted up to revision",
              "was defragmented from",
              "was disarmed, as allowed by --allow-disarm",
              "no alarm is active now");
      raw.put("again", "possible");
      assertThat(raw.count()).isEqualTo(1);
    }
  }

  @Test
  void stopsBeforeItFillsADatabase() throws Exception {
    try (LocalClusters local = local("3.5", QUOTA + 512 * MIB);
        Cluster cluster = local.open(1, "theirs");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      // report a quota below the real one, so that only the guard can stop the load
      MemberFacts facts =
          member -> Optional.of(new MemberFacts.Facts(OptionalLong.of(24 * MIB), Map.of()));

      // the guard stops a faster load earlier, which could leave too much room to be reported
      OpenLoad load = new OpenLoad(1, new Rate.Constant(100), Arrival.CONSTANT, 5000);

      BenchResult stopped =
          run(
                  puts(1, 20_000, new IterationLength.Time(Duration.ofMinutes(2)), load),
                  existing(cluster, Set.of(Allowance.GROWTH), facts),
                  1)
              .result();
      RunResult run = onlyRun(stopped);

      assertThat(BusyMachine.otherMainCauseOf(stopped.scenarios().get(0)))
          .isEqualTo(Cause.Kind.NO_SPACE);
      assertThat(of(run, Code.QUOTA_NEAR))
          .singleElement()
          .satisfies(text -> assertThat(text).contains("the database of m1 was", "22.8 MiB"));
      assertThat(run.ok().count()).isPositive();
      assertThat(of(run, Code.AFTERMATH)).anySatisfy(t -> assertThat(t).contains("of its quota"));
      assertThat(raw.count()).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"3.4, 1000, false", "3.5, 200, true", "3.5, 1000, true"})
  void doesNotFillAVerySmallDatabase(String version, int valueBytes, boolean growth)
      throws Exception {
    try (LocalClusters local = local(version, QUOTA + 4 * MIB);
        Cluster cluster = local.open(3, "theirs");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      raw.put("theirs", "theirs");
      // ends as soon as the database is near its quota, which takes a slow disk longer
      Scenario scenario = puts(3, valueBytes, new IterationLength.Time(Duration.ofMinutes(2)));

      Benchmark.End end =
          new Benchmark(
                  plan(scenario, 1, Duration.ofSeconds(1)),
                  Plans.session(
                      "20260101T000000Z-it",
                      existing(cluster, growth ? Set.of(Allowance.GROWTH) : Set.of()),
                      "0",
                      Time.SYSTEM,
                      new RecordingListener(() -> {})))
              .run();

      assertThat(end.failed()).isEmpty();
      RunResult run = onlyRun(end.result());
      assertThat(of(run, Code.NO_SPACE)).isEmpty();
      assertThat(of(run, Code.QUOTA_NEAR))
          .singleElement()
          .asString()
          .contains(
              "the load stops at " + (growth ? "3.8" : "3.2") + " MiB to stay below the quota");
      assertThat(run.ok().count()).isPositive();
      assertThat(run.iterations()).allMatch(iteration -> iteration.errorTexts().isEmpty());
      assertThat(run.after().raised()).isEmpty();
      assertThat(run.after().members())
          .allSatisfy(member -> assertThat(member.dbSizeBytes()).isLessThan(4 * MIB));
      // the member still accepts other clients' writes after the cleanup
      raw.put("theirs", "again");
      assertThat(raw.count()).isEqualTo(1);
      assertThat(cluster.snapshot(false).raised()).isEmpty();
    }
  }

  @Test
  void refusesALoadThatAVerySmallDatabaseCannotTakeForAMoment() throws Exception {
    try (LocalClusters local = local("3.5", QUOTA + 4 * MIB);
        Cluster cluster = local.open(1, "theirs");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      Benchmark.End end =
          run(
              puts(1, 20_000, new IterationLength.Time(Duration.ofSeconds(30))),
              existing(cluster, Set.of(Allowance.GROWTH)),
              1);

      assertThat(end.failed())
          .hasValueSatisfying(
              text ->
                  assertThat(text)
                      .contains("before it reaches its size limit", "the first writes may need"));
      assertThat(raw.revision()).isEqualTo(1);
    }
  }
}
