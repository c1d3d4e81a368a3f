package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GateCommandTest {
  @TempDir private Path results;

  @Test
  void endsWithZeroWhenNothingGotWorse() throws IOException {
    Path before = keep(1, put(5, 1.6));
    CliRun run = gate(before, keep(2, put(5, 1.6)), "--metrics=qps").endsWith(ExitCode.OK);

    assertThat(run.out())
        .startsWith(
            """
            PASS: no regression in 1 metric.
            Build: etcd 3.6.4
            Compared 20260102T000000Z-quick with 20260101T000000Z-quick.
            """);
  }

  @Test
  void endsWithTenWhenSomethingGotWorse() throws IOException {
    Path before = keep(1, put(5, 1.6));
    CliRun run = gate(before, keep(2, put(5, 2))).endsWith(ExitCode.REGRESSION);

    assertThat(run.out())
        .startsWith(
            """
            REGRESSION: 2 of 2 metrics got worse (99% confidence).
            Build: etcd 3.6.4
            Compared 20260102T000000Z-quick with 20260101T000000Z-quick.
            """)
        .contains("REGRESSION: worse");
  }

  @Test
  void anInconclusiveGateExitsWithElevenOnlyOnRequest() throws IOException {
    Path before = keep(1, put(5, 1.6));
    Path after = keep(2, put(5, 1.66));

    assertThat(gate(before, after).endsWith(ExitCode.OK).out())
        .startsWith("INCONCLUSIVE: no regression found");
    gate(before, after, "--fail-on-inconclusive").endsWith(ExitCode.INCONCLUSIVE);
  }

  @Test
  void twoResultsAloneSayHowTheyDifferAndThatAnotherStartMayDifferAsMuch() throws IOException {
    Path before = keep(1, put(5, 1.6));
    CliRun run = bare(before, keep(2, put(5, 5))).endsWith(ExitCode.INCONCLUSIVE);

    assertThat(run.out())
        .startsWith("INCONCLUSIVE: 2 of 2 metrics may be worse")
        .contains("0.32", "may be restart noise", "there is 1. Collect 4");
  }

  @Test
  void estimatesTheSpreadFromSiblingResults() throws IOException {
    Path first = keep(1, put(5, 1.6));
    for (int day = 2; day <= 6; day++) {
      keep(day, put(5, 1.6 + 0.01 * day));
    }

    bare(first, keep(7, put(5, 2))).endsWith(ExitCode.REGRESSION);
    bare(first, keep(8, put(5, 1.62))).endsWith(ExitCode.OK);
  }

  @Test
  void aResultOfAnotherProfileIsNotInvalidButNotComparable() throws IOException {
    Path before = keep(1, put(5, 1.6));
    BenchResult other = new ResultSamples().row(ResultSamples.put(7), 5, 1.6).build();
    Path after = keep(2, named("nightly", other));

    assertThat(gate(before, after).endsWith(ExitCode.NOT_COMPARABLE).err())
        .contains("used profile quick, but 20260102T000000Z-nightly used nightly");
  }

  private static BenchResult named(String profile, BenchResult result) {
    return RecordBuilder.copyOf(result)
        .with(
            BenchResult::profile,
            ResultParts.profile(profile, "name: " + profile + "\n", List.of()))
        .build();
  }

  @Test
  void endsWithTwelveWhenThereIsNoBaseline() throws IOException {
    Path only = keep(1, put(5, 1.6));

    assertThat(gate(results, only).endsWith(ExitCode.NOT_COMPARABLE).err())
        .contains("no baseline:\n  " + results + " has no earlier result yet");
    assertThat(gate(Path.of("nightly"), only).endsWith(ExitCode.NOT_COMPARABLE).err())
        .contains("nightly is not a result");
  }

  @Test
  void endsWithTwelveWhenCircumstancesDiffer() throws IOException {
    BenchResult other =
        new ResultSamples()
            .environment(ResultSamples.environment("3.5.21"))
            .row(ResultSamples.put(3), 5, 1.6)
            .build();
    Path before = keep(1, other);
    Path after = keep(2, put(5, 1.6));

    assertThat(gate(before, after).endsWith(ExitCode.NOT_COMPARABLE).err())
        .contains("etcd_version: 3.5.21 against 3.6.4");
    assertThat(gate(before, after, "--ignore-fingerprint").endsWith(ExitCode.OK).err())
        .contains("WARNING etcd_version: 3.5.21 against 3.6.4");
  }

  @Test
  void baselinesRemainUsableAfterAPatchReleaseOfAClientLibrary() throws IOException {
    Path before = keep(1, put(5, 1.6));
    CliRun.runBare("gate", "--pin", "release", before.toString()).endsWith(ExitCode.OK);
    Path after =
        keep(
            2,
            new ResultSamples()
                .environment(ResultSamples.withDriverDetail("grpc-java 1.84.0, netty 4.2.21"))
                .row(ResultSamples.put(3), 5, 1.6)
                .build());

    for (Path baseline : List.of(before, results, Path.of("release"))) {
      assertThat(gate(baseline, after).endsWith(ExitCode.OK).err())
          .contains("netty: 4.2.17 against 4.2.21");
    }
  }

  @Test
  void warnsThatLatestIsOlderThanARunThatDidNotComplete() throws IOException {
    keep(1, put(5, 1.6));
    LatestLink.pointTo(keep(2, put(5, 1.6)));
    Path latest = results.resolve("latest");
    assertThat(gate(results, latest).err()).doesNotContain("is newer");

    keep(
        3,
        new ResultSamples()
            .status(BenchResult.Status.INTERRUPTED)
            .row(ResultSamples.put(3), 1, 1.6)
            .build());

    gate(results, latest).endsWith(ExitCode.INVALID);
    assertThat(gate(results, latest.toRealPath()).endsWith(ExitCode.OK).err())
        .contains(
            "latest is 20260102T000000Z-quick, but 20260103T000000Z-quick is newer and did not complete");
  }

  @Test
  void refusesACopyOfLatestThatHidesNewerResults() throws IOException {
    keep(1, put(5, 1.6));
    Path second = keep(2, put(5, 1.6));
    Path latest = Files.createDirectory(results.resolve("latest"));
    Files.copy(second.resolve("run.json"), latest.resolve("run.json"));
    keep(3, put(5, 1.6));

    assertThat(gate(results, latest).endsWith(ExitCode.INVALID).err())
        .contains("20260103T000000Z-quick is newer; remove latest");
  }

  @Test
  void endsWithThirteenWhenTheResultMustNotBeUsed() throws IOException {
    Path good = keep(1, put(5, 1.6));
    Path bad = keep(2, invalid());

    assertThat(gate(good, bad).endsWith(ExitCode.INVALID).err())
        .contains("put leader 1/1: LEADER_CHANGED");
    gate(bad, keep(3, put(5, 1.6))).endsWith(ExitCode.NOT_COMPARABLE);
  }

  @Test
  void takesTheGoodResultsOfAFolderAndNamesWhatItSkips() throws IOException {
    keep(1, put(5, 1.6));
    keep(2, put(5, 1.6));
    Path bad = keep(3, invalid());
    Path after = keep(4, put(5, 2));
    keep(5, put(5, 9));
    CliRun run = gate(results, after).endsWith(ExitCode.REGRESSION);

    assertThat(run.out()).contains("with 2 results from 20260101T000000Z-quick");
    assertThat(run.err())
        .contains(
            "# excluded from the baseline: " + bad.getFileName() + ": is incomplete or invalid")
        .doesNotContain("20260105");
  }

  @Test
  void pinsSeveralResultsAsOneBaseline() throws IOException {
    List<String> pin = new ArrayList<>(List.of("gate", "--pin", "nightly"));
    for (int day = 1; day <= 5; day++) {
      pin.add(keep(day, put(5, 1.6 + 0.01 * day)).toString());
    }
    CliRun.runBare(pin.toArray(String[]::new)).endsWith(ExitCode.OK);

    assertThat(bare(Path.of("nightly"), keep(6, put(5, 2))).endsWith(ExitCode.REGRESSION).out())
        .contains("with 5 results from 20260101T000000Z-quick");
  }

  @Test
  void comparesWithThePinnedResult() throws IOException {
    Path first = keep(1, put(5, 1.6));
    keep(2, put(5, 2));
    Path third = keep(3, put(5, 2));
    CliRun.runBare("gate", "--pin", "nightly", first.toString()).endsWith(ExitCode.OK);

    assertThat(Files.readString(results.resolve("baselines.json")))
        .contains("\"nightly\" : \"20260101T000000Z-quick\"");
    assertThat(gate(Path.of("nightly"), third).endsWith(ExitCode.REGRESSION).out())
        .contains("with 20260101T000000Z-quick");
  }

  @Test
  void pinsADirectoryByTheNameThatItHas() throws IOException {
    Path renamed = Files.move(keep(1, put(5, 1.6)), results.resolve("release-3.6"));
    CliRun.runBare("gate", "--pin", "nightly", renamed.resolve("run.json").toString())
        .endsWith(ExitCode.OK);

    assertThat(Files.readString(results.resolve("baselines.json")))
        .contains("\"nightly\" : \"release-3.6\"");
    gate(Path.of("nightly"), keep(2, put(5, 2))).endsWith(ExitCode.REGRESSION);

    Path copy = Files.move(renamed.resolve("run.json"), renamed.resolve("copy.json"));
    assertThat(
            CliRun.runBare("gate", "--pin", "other", copy.toString())
                .endsWith(ExitCode.USAGE)
                .err())
        .contains("--pin: the result must be a directory, or the run.json in it");
  }

  @Test
  void endsWithTwelveWhenThePinnedResultIsGone() throws IOException {
    Path first = keep(1, put(5, 1.6));
    CliRun.runBare("gate", "--pin", "nightly", first.toString()).endsWith(ExitCode.OK);
    Files.delete(first.resolve("run.json"));
    Files.delete(first);
    Path junit = results.resolve("gate.xml");
    CliRun run =
        gate(Path.of("nightly"), keep(2, put(5, 2)), "--junit", junit.toString())
            .endsWith(ExitCode.NOT_COMPARABLE);

    assertThat(run.err())
        .contains(
            first + ", pinned as nightly, no longer exists; use --pin to choose another result");
    assertThat(Files.readString(junit))
        .contains("errors=\"1\"", "<error message=\"no baseline\" type=\"NOT_COMPARABLE\">");
  }

  @Test
  void endsWithTwelveWhenTheResultIsItsOwnBaseline() throws IOException {
    Path only = keep(1, put(5, 1.6));

    assertThat(gate(only, only).endsWith(ExitCode.NOT_COMPARABLE).err())
        .contains("the baseline is the result itself: " + only.getFileName());
  }

  @Test
  void ordersAFolderByTimeWhateverTheNames() throws IOException {
    Files.move(keep(1, put(5, 9)), results.resolve("zzz"));
    for (int day = 2; day <= 6; day++) {
      keep(day, put(5, 1.6 + 0.01 * day));
    }
    Path after = keep(7, put(5, 2));
    LatestLink.pointTo(after);

    assertThat(bare(results, after, "--last=5").endsWith(ExitCode.REGRESSION).out())
        .contains("with 5 results from 20260102T000000Z-quick");
    assertThat(
            bare(results, results.resolve("latest"), "--last=5")
                .endsWith(ExitCode.REGRESSION)
                .out())
        .contains("20260107T000000Z-quick with 5 results");
  }

  @Test
  void saysAllThatDiffersAndTakesItWithIgnoreFingerprint() throws IOException {
    BenchResult other =
        new ResultSamples()
            .environment(ResultSamples.environment("3.5.21"))
            .row(ResultSamples.put(5), 5, 1.6)
            .row(ResultSamples.put(3), 5, 1.6)
            .build();
    Path before = keep(1, other);
    Path after = keep(2, put(5, 1.6));

    assertThat(gate(results, after).endsWith(ExitCode.NOT_COMPARABLE).err())
        .contains(
            before.getFileName() + ": etcd_version: 3.5.21 against 3.6.4; different workload");
    assertThat(
            gate(results, after, "--ignore-fingerprint", "--rows=members=3")
                .endsWith(ExitCode.OK)
                .err())
        .contains("WARNING etcd_version: 3.5.21 against 3.6.4");
  }

  @Test
  void anInvalidResultLeavesAnErrorAndNoOlderDecision() throws IOException {
    Path junit = results.resolve("gate.xml");
    Path markdown = results.resolve("gate.md");
    String[] files = {"--junit", junit.toString(), "--markdown", markdown.toString()};
    Path good = keep(1, put(5, 1.6));
    gate(good, keep(2, put(5, 1.6)), files).endsWith(ExitCode.OK);
    gate(good, keep(3, invalid()), files).endsWith(ExitCode.INVALID);

    assertThat(Files.readString(junit))
        .contains("tests=\"1\" failures=\"0\" errors=\"1\"", "LEADER_CHANGED")
        .doesNotContain("20260102T000000Z");
    assertThat(Files.readString(markdown))
        .contains("**NOT DECIDED:** invalid result", "- put leader 1/1: LEADER_CHANGED");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aDecisionOutlivesAFileThatCannotBeWritten() throws IOException {
    Path before = keep(1, put(5, 1.6));
    Path junit = results.resolve("gate.xml");
    String[] files = {"--markdown", "/dev/full", "--junit", junit.toString()};

    assertThat(gate(before, keep(2, put(5, 2)), files).endsWith(ExitCode.REGRESSION).err())
        .contains("--markdown: cannot write /dev/full: No space left on device");
    assertThat(junit).exists();
    gate(before, keep(3, put(5, 1.6)), files).endsWith(ExitCode.FAILED);
  }

  @Test
  void rejectsInvalidOutputPathsBeforeDeciding() throws IOException {
    Path before = keep(1, put(5, 1.6));
    Path after = keep(2, put(5, 2));
    String file = before.resolve("run.json").toString();

    CliRun run = gate(before, after, "--benchmark-action", file).endsWith(ExitCode.USAGE);
    assertThat(run.err()).contains("--benchmark-action: must be a directory, but is a file: ");
    assertThat(run.out()).isEmpty();
    assertThat(gate(before, after, "--junit", results.toString()).endsWith(ExitCode.USAGE).err())
        .contains("--junit: must be a file, but is a directory");
    assertThat(gate(before, after, "--markdown", file + "/x").endsWith(ExitCode.USAGE).err())
        .contains("--markdown: must be a directory, but is a file: " + file);
  }

  @Test
  void pinsNothingThatIsInvalid() throws IOException {
    Path bad = keep(1, invalid());

    CliRun.runBare("gate", "--pin", "nightly", bad.toString()).endsWith(ExitCode.INVALID);
    assertThat(results.resolve("baselines.json")).doesNotExist();
  }

  @Test
  void writesTheFilesThatOtherToolsRead() throws IOException {
    Path before = keep(1, put(5, 1.6));
    Path after = keep(2, put(5, 2));
    Path out = results.resolve("out");
    String[] options = {
      "--junit", out.resolve("gate.xml").toString(),
      "--markdown", out.resolve("summary.md").toString(),
      "--benchmark-action", out.toString(),
      "--json"
    };
    CliRun run = gate(before, after, options).endsWith(ExitCode.REGRESSION);
    gate(before, after, options);

    assertThat(run.out()).startsWith("{").contains("\"verdict\": \"regression\"");
    assertThat(Files.readString(out.resolve("gate.xml"))).contains("failures=\"2\"");
    assertThat(Files.readString(out.resolve("summary.md")).split("## etcd-bench gate", -1))
        .hasSize(3);
    assertThat(Repo.names(out))
        .contains("benchmark-action-bigger.json", "benchmark-action-smaller.json");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--tolerance=5 | --tolerance: must be a percentage such as 5%",
        "--tolerance=latency.p50=5% | --tolerance: latency.p50 has a tolerance but is not checked",
        "--max-error-rate=2 | --max-error-rate: must be a percentage from 0% to 100%",
        "--metrics=speed | --metrics: unknown metric 'speed'",
        "--metrics=errors | --metrics: errors cannot be gated as a ratio",
        "--rows=delete | --rows: no test matches 'delete'; available tests: put leader 1/1",
        "--start-spread=6 | --start-spread: must be a percentage such as 5%",
        "--start-spread=0% | --start-spread: a spread must be > 0",
        "--last=4 | --last: must be at least 5, got: 4",
        "--pin=x | specify either --baseline BASELINE, --accept or --pin NAME",
      })
  void refusesWhatItDoesNotUnderstand(String option, String message) throws IOException {
    Path before = keep(1, put(5, 1.6));

    assertThat(gate(before, keep(2, put(5, 1.6)), option).endsWith(ExitCode.USAGE).err())
        .contains(message);
  }

  private Path keep(int day, BenchResult result) throws IOException {
    return KeptResults.keep(results, "2026-01-0" + day + "T00:00:00Z", result);
  }

  private static BenchResult put(int runs, double meanMs) {
    return new ResultSamples().row(ResultSamples.put(3), runs, meanMs).build();
  }

  private static BenchResult invalid() {
    Finding election = new Finding(Finding.Code.LEADER_CHANGED, "m2 leads.");
    return new ResultSamples().row(ResultSamples.put(3), 5, 1.6, election).build();
  }

  /** Runs the gate with a default start spread of 1%. */
  private static CliRun gate(Path baseline, Path result, String... options) {
    List<String> more = new ArrayList<>(List.of(options));
    if (more.stream().noneMatch(option -> option.startsWith("--start-spread"))) {
      more.add("--start-spread=1%");
    }
    return bare(baseline, result, more.toArray(String[]::new));
  }

  private static CliRun bare(Path baseline, Path result, String... options) {
    List<String> args = new ArrayList<>(List.of("gate", "--baseline", baseline.toString()));
    args.addAll(List.of(options));
    args.add(result.toString());
    return CliRun.runBare(args.toArray(String[]::new));
  }

  @Test
  void doesNotPassThePreviousNightWhenTheNewestRunWasKilled() throws IOException {
    Path before = keep(1, put(5, 1.6));
    Path previous = keep(2, put(5, 1.6));
    LatestLink.pointTo(previous);
    Path latest = results.resolve(LatestLink.NAME);
    Files.createDirectory(results.resolve("20260101T120000Z-quick"));
    Files.createDirectory(results.resolve("20260103T000000Z-other"));
    gate(before, latest).endsWith(ExitCode.OK);

    Path killed = Files.createDirectory(results.resolve("20260103T000000Z-quick"));

    gate(before, latest).endsWith(ExitCode.INVALID);
    gate(before, latest.resolve("run.json")).endsWith(ExitCode.INVALID);
    gate(before, previous).endsWith(ExitCode.OK);

    String checkpoint =
        Files.readString(previous.resolve("run.json")).replace("\"complete\"", "\"partial\"");
    Files.writeString(killed.resolve("run.json"), checkpoint);
    gate(before, latest).endsWith(ExitCode.INVALID);
  }

  @Test
  void writesAJUnitErrorWhenTheResultOrTheBaselineIsUnreadable() throws IOException {
    Path good = keep(1, put(5, 1.6));
    Path truncated = keep(2, put(5, 1.6));
    Files.writeString(truncated.resolve("run.json"), "{");
    Path xml = results.resolve("gate.xml");

    gate(good, truncated, "--junit", xml.toString()).endsWith(ExitCode.USAGE);
    assertThat(xml).content().contains("errors=\"1\"", truncated.toString());

    Files.delete(xml);
    gate(truncated, good, "--junit", xml.toString()).endsWith(ExitCode.USAGE);
    assertThat(xml).content().contains("errors=\"1\"", truncated.toString());
  }
}
