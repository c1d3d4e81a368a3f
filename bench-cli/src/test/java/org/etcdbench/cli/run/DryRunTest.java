package org.etcdbench.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.run.benchmark.PlannedRuns;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.runner.LocalMethod;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DryRunTest {

  @ParameterizedTest
  @CsvSource({
    "quick, 0.12, SIMULTANEOUS_QUOTA, 14 tests x 2 runs + 8 tests x 5 runs on one CPU = 68 runs",
    "quick, , , 14 tests x 2 runs + 8 tests x 5 runs on one CPU = 68 runs",
    "quick, 1, DEDICATED, 8 tests x 5 runs + 6 tests x 2 runs + 8 tests x 5 runs on one CPU = 92 runs",
    "cluster-size, 1, DEDICATED, 14 tests x 8 runs = 112 runs",
    "cluster-size, , , 14 tests x 8 runs + 8 tests x 8 runs on one CPU = 176 runs"
  })
  void countsTheRunsOfTheMachinesMethodAndNamesIt(
      String profile, @Nullable Double shareCpus, MemberCpus.@Nullable Method method, String runs)
      throws ProfileException {
    Plan plan =
        Profiles.parse(
            profile, BuiltInProfiles.text(profile).orElseThrow(), List.of(), MemberNames.ours());
    MemberCpus cpus = new MemberCpus(shareCpus, "by a test", method);
    StringWriter out = new StringWriter();

    DryRun.printTests(
        plan,
        Optional.of(new LocalMethod(cpus, PlannedRuns.of(plan, cpus))),
        Estimate.of(plan),
        false,
        new PrintWriter(out));

    assertThat(out.toString()).startsWith(profile + ": " + runs).contains(cpus.sentence());
  }

  @ParameterizedTest
  @CsvSource({
    "put.p99<10ms, SIMULTANEOUS_QUOTA, true",
    "put.qps>100, ALTERNATING_QUOTA, true",
    "errors<1%, SIMULTANEOUS_QUOTA, false",
    "put.p99<10ms, REQUESTED_QUOTA, false",
    "put.p99<10ms, DEDICATED, false"
  })
  void warnsOnlyOfATargetForSpeedUnderTheDefaultQuota(
      String target, MemberCpus.Method method, boolean warns) throws ProfileException {
    String text = BuiltInProfiles.text("quick").orElseThrow() + "slo: [" + target + "]\n";
    Plan plan = Profiles.parse("quick", text, List.of(), MemberNames.ours());
    MemberCpus cpus = new MemberCpus(0.5, "by a test", method);
    StringWriter out = new StringWriter();

    DryRun.printTests(
        plan,
        Optional.of(new LocalMethod(cpus, PlannedRuns.of(plan, cpus))),
        Estimate.of(plan),
        false,
        new PrintWriter(out));

    assertThat(out.toString().contains(target)).isEqualTo(warns);
  }
}
