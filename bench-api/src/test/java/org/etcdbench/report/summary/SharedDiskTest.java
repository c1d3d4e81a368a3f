package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.run.benchmark.PlannedRuns;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.BuiltInProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a measured headline, in which 7 members take twice as long as 3 for a write. */
class SharedDiskTest {

  private final ResultSamples samples = new ResultSamples();
  private int clients = 100;
  private double baseSyncMs = 11;
  private double largerSyncMs = 19;

  private ScenarioResult row(int members, Cause.Kind bottleneck, double leaderCpuPct) {
    Scenario put = ResultSamples.put(members);
    Scenario test = put.with(new ClosedLoad(clients, clients), put.warmup(), put.measurement());
    Map<Indicator, Double> indicators =
        Map.of(
            Indicator.DISK_SYNC_MEAN_MS,
            members == 3 ? baseSyncMs : largerSyncMs,
            Indicator.LEADER_CPU_PCT,
            leaderCpuPct);
    return new ScenarioResult(
        test,
        IntStream.rangeClosed(1, 5)
            .mapToObj(run -> samples.run(test, run, members == 3 ? 20 : 40, 0))
            .toList(),
        new Verdict(List.of(ResultSamples.SHARED_HOST)),
        ResultParts.cause(bottleneck, List.of(), "evidence", "", indicators),
        null,
        null);
  }

  private static Headline headline(MemberCpus cpus, ScenarioResult base, ScenarioResult larger) {
    return Summary.of(SizeSamples.of(cpus, List.of(base, larger))).headline();
  }

  private static boolean namesSyncTimes(Headline headline) {
    return headline.conditions().stream().anyMatch(text -> text.contains("11.0 ms"));
  }

  @ParameterizedTest
  @CsvSource({
    // the bottleneck and the leader's CPU with 3 and with 7 members
    "CPU,       95, CPU,       97, true,  false",
    "WAL_FSYNC, 95, WAL_FSYNC, 97, true,  false",
    "APPLY,     60, APPLY,     70, true,  false",
    "NONE,      60, NONE,      70, false, true",
    "CPU,       95, WAL_FSYNC, 60, false, true",
    "WAL_FSYNC, 36, NONE,      23, false, true",
    "WAL_FSYNC, 36, WAL_FSYNC, 23, false, true"
  })
  void aRatioOnDedicatedCoresIsExpectedOnlyIfTheMembersOwnResourcesWereTheLimit(
      Cause.Kind base,
      double baseCpuPct,
      Cause.Kind larger,
      double largerCpuPct,
      boolean expected,
      boolean namesDisk) {
    Headline headline =
        headline(SizeSamples.DEDICATED, row(3, base, baseCpuPct), row(7, larger, largerCpuPct));

    assertThat(headline.conclusion().contains("expect")).isEqualTo(expected);
    assertThat(namesSyncTimes(headline)).isEqualTo(namesDisk);
    assertThat(headline.conditions()).filteredOn(text -> text.contains("'predict'")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(doubles = {60, 2})
  void aRatioIsNotExpectedIfNeitherTheCpusNorTheDiskWereTheLimit(double cpuPct) {
    baseSyncMs = 1;
    largerSyncMs = 2;

    Headline headline =
        headline(
            SizeSamples.DEDICATED,
            row(3, Cause.Kind.NONE, cpuPct),
            row(7, Cause.Kind.NONE, cpuPct));

    assertThat(headline.conclusion()).doesNotContain("expect");
    assertThat(headline.conditions()).noneMatch(text -> text.contains("disk"));
  }

  @Test
  void anEstimateFromMembersThatDidNotSyncSaysSo() throws ProfileException {
    Plan plan =
        Profiles.parse(
            "quick", BuiltInProfiles.text("quick").orElseThrow(), List.of(), MemberNames.ours());
    BenchResult syncing =
        PlannedSamples.of(SizeSamples.QUOTA, PlannedRuns.of(plan, SizeSamples.QUOTA));
    BenchResult without =
        SizeSamples.withoutSyncsInExtraRuns(SizeSamples.QUOTA, syncing.scenarios());

    assertThat(Summary.of(without).headline().conditions())
        .anyMatch(text -> text.contains("did not sync"));
    assertThat(Summary.of(syncing).headline().conditions())
        .noneMatch(text -> text.contains("did not sync"));
  }

  @Test
  void membersWithoutEqualSharesAlsoWaitForTheirDisk() {
    Cause.Kind disk = Cause.Kind.WAL_FSYNC;

    assertThat(
            namesSyncTimes(
                headline(MemberCpus.SHARED_ON_REQUEST, row(3, disk, 36), row(7, disk, 23))))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"12, false", "19, true"})
  void oneClientNamesTheDiskOnlyIfMoreMembersProlongItsSyncs(double syncMs, boolean namesDisk) {
    clients = 1;
    largerSyncMs = syncMs;
    Cause.Kind disk = Cause.Kind.WAL_FSYNC;

    assertThat(namesSyncTimes(headline(SizeSamples.DEDICATED, row(3, disk, 9), row(7, disk, 5))))
        .isEqualTo(namesDisk);
  }
}
