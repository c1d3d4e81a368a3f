package org.etcdbench.report.view.detail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.report.summary.CommandSamples.existing;
import static org.etcdbench.report.summary.CommandSamples.local;
import static org.etcdbench.report.summary.CommandSamples.on;
import static org.etcdbench.report.summary.CommandSamples.profile;
import static org.etcdbench.report.summary.CommandSamples.run;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.ClusterKind.Site;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

class ReproduceCommandTest {

  @Test
  void repeatsTheRecordedCommandWithTheVersionPinned() {
    ReproduceCommand reproduce =
        new ReproduceCommand(
            local(profile("mine"))
                .withInvocation(run("tests/mine.yaml", "--auth", "--work-dir /mnt/ssd")));

    assertThat(reproduce.command())
        .isEqualTo(
            "./etcd-bench run tests/mine.yaml --auth --work-dir /mnt/ssd --etcd-version 3.6.4");
    assertThat(reproduce.remarks()).isEmpty();
  }

  @Test
  void keepsABinaryThatTheCommandLineNamed() {
    assertThat(
            new ReproduceCommand(
                    local(profile("quick")).withInvocation(run("quick", "--etcd /opt/etcd")))
                .command())
        .isEqualTo("./etcd-bench run quick --etcd /opt/etcd");
  }

  @Test
  void startsAResumedResultFromItsProfile() {
    assertThat(
            new ReproduceCommand(
                    local(profile("quick", "runs=9"))
                        .withInvocation(
                            run("--resume results/latest", "--runs 9", "--etcd /opt/etcd")))
                .command())
        .isEqualTo("./etcd-bench run quick --etcd /opt/etcd -p runs=9");
  }

  @Test
  void pinsVersionAndDriverOfAResultWithoutCommandLine() {
    ReproduceCommand reproduce =
        new ReproduceCommand(local(profile("mine", "members=3", "runs=3")));

    assertThat(reproduce.command())
        .isEqualTo(
            "./etcd-bench run mine.yaml -p members=3 -p runs=3 --etcd-version 3.6.4 --driver lean");
    assertThat(reproduce.remarks())
        .containsExactly(
            "Save the profile below as mine.yaml first.",
            "This result does not record its command line. Add --etcd, --image and --work-dir if the original command had them.");
  }

  @Test
  void keepsADriverThatAnOverrideNamed() {
    assertThat(new ReproduceCommand(local(profile("quick", "driver=lean"))).command())
        .isEqualTo("./etcd-bench run quick -p driver=lean --etcd-version 3.6.4");
  }

  @Test
  void startsAndSecuresMembersAsTheyWere() {
    assertThat(
            new ReproduceCommand(
                    on(new ClusterKind(Site.DOCKER, true, true, null), profile("quick")))
                .command())
        .isEqualTo(
            "./etcd-bench run quick --cluster docker --tls --auth --etcd-version 3.6.4 --driver lean");
  }

  @Test
  void leavesTheSizeOfExistingMembersToThem() {
    ReproduceCommand reproduce =
        new ReproduceCommand(existing(profile("quick", "members=1", "runs=3")));

    assertThat(reproduce.command())
        .isEqualTo("./etcd-bench run quick --endpoints http://a:2379 -p runs=3 --driver lean");
    assertThat(reproduce.remarks()).singleElement().asString().contains("TLS, user");
  }

  @Test
  void asksForNoMembersWhereThereWereNone() {
    assertThat(
            new ReproduceCommand(
                    on(new ClusterKind(Site.NONE, false, false, null), profile("quick")))
                .command())
        .isEqualTo("./etcd-bench run quick --driver lean");
  }

  @Test
  void importsAgainWhatWasImportedAndSuggestsNoRun() {
    ImportedRow row =
        new ImportedRow(
            "put.txt, line 9",
            Set.of(),
            new ImportedFigures(null, 1443.0, null, null, 4.5e6, null, null, Map.of(), 0),
            null,
            null);
    BenchResult of = new ResultSamples().build();
    BenchResult result =
        RecordBuilder.copyOf(of)
            .with(
                BenchResult::profile,
                ResultParts.profile("tables/by hand.md, put.txt", "| qps |", List.of("members=3")))
            .with(
                BenchResult::scenarios,
                List.of(ScenarioResult.of(ResultSamples.put(3), row, new Verdict(List.of()))))
            .build();
    ReproduceCommand reproduce = new ReproduceCommand(result);

    assertThat(reproduce.command())
        .isEqualTo("./etcd-bench import 'tables/by hand.md' put.txt -p members=3");
    assertThat(reproduce.remarks()).noneMatch(remark -> remark.contains("profile"));
    assertThat(Summary.of(result).standing().command()).isEmpty();
  }

  @Test
  void aHostileNameIsOneWordOfTheShell() {
    assertThat(new ReproduceCommand(local(profile("-x'; rm y", "a=$(b)"))).command())
        .startsWith("./etcd-bench run './-x'\\''; rm y.yaml' -p 'a=$(b)' ");
  }
}
