package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompareCommandTest {
  @TempDir private Path results;

  @Test
  void setsResultsAgainstTheFirst() throws IOException {
    Path first = keep(1, result("3.6.4", 1.6));
    Path second = keep(3, result("3.6.4", 2.4));
    CliRun run = compare(first, second).endsWith(ExitCode.OK);

    assertThat(run.out())
        .contains("By result (baseline: 20260101T000000Z)")
        .containsPattern("20260103T000000Z vs 20260101T000000Z +-3\\d%");
    assertThat(run.err()).contains("WARNING started: 2026-01-01T00:00:00Z against 2026-01-03");
  }

  @Test
  void printsPprofCommandsOnlyIfBothResultsHaveProfiles() throws IOException {
    Path first = keep(1, result("3.6.4", 1.6));
    Path second = keep(2, result("3.6.4", 1.6));
    Files.createDirectories(first.resolve("pprof/put"));

    assertThat(compare(first, second).endsWith(ExitCode.OK).out()).doesNotContain("go tool pprof");

    Files.createDirectories(second.resolve("pprof/put"));
    assertThat(compare(first, second).endsWith(ExitCode.OK).out())
        .contains("-diff_base " + first.resolve("pprof/all.cpu.pprof"));
  }

  @ParameterizedTest
  @CsvSource({"html, >#2<", "markdown, ########"})
  void aPageHasAChartAndTheWarningsAsText(String format, String chart) throws IOException {
    Path first = keep(1, result("3.6.4", 1.6));
    Path second = keep(2, result("3.7<u>", 2.4));

    assertThat(
            compare(first, second, "--ignore-fingerprint", "-o", format)
                .endsWith(ExitCode.OK)
                .out())
        .containsSubsequence(chart, "WARNING", "3.6.4")
        .doesNotContain("3.7<u>");
  }

  private Path withParameters() throws IOException {
    return keep(
        1,
        new ResultSamples()
            .row(Scenarios.custom("keys=100, cpus=a"), 5, 2)
            .row(Scenarios.custom("keys=20, cpus=a"), 5, 4)
            .row(Scenarios.custom("keys=100, cpus=b"), 5, 8)
            .row(Scenarios.custom("keys=20, cpus=b"), 5, 8)
            .row(ResultSamples.put(3), 5, 1.6)
            .build());
  }

  @Test
  void comparesByOneParameterOfCustomCodeWhileTheOthersAreEqual() throws IOException {
    JsonNode json =
        new ObjectMapper()
            .readTree(
                CliRun.runBare("compare", withParameters().toString(), "--by", "keys", "--json")
                    .endsWith(ExitCode.OK)
                    .out());

    assertThat(json.path("compared_by").asText()).isEqualTo("keys");
    assertThat(json.path("rows"))
        .extracting(
            row ->
                row.path("group").asText().replaceFirst(".* ", "")
                    + " "
                    + row.path("value").asText())
        .containsExactly("cpus=a 20", "cpus=a 100", "cpus=b 20", "cpus=b 100");
    assertThat(json.at("/rows/1/ratio/qps/ratio").asDouble()).isCloseTo(2, within(0.05));
    assertThat(json.at("/rows/3/ratio/qps/ratio").asDouble()).isCloseTo(1, within(0.05));
    assertThat(json.path("not_compared").findValuesAsText("reason")).containsExactly("no_value");
  }

  @Test
  void aPrefixSelectsAParameterThatHasTheNameOfAnotherKey() throws IOException {
    Path result = withParameters();

    assertThat(compare(result, "--by", "param_cpus").endsWith(ExitCode.OK).out())
        .contains("By cpus (baseline: a)");
    assertThat(compare(result, "--by", "kesy").endsWith(ExitCode.USAGE).err())
        .contains("keys, cpus");
  }

  @Test
  void comparesByWhatDiffersInTheEnvironment() throws IOException {
    Path old = keep(1, result("3.5.21", 1.6));
    Path fresh = keep(2, result("3.6.4", 2.4));

    assertThat(compare(old, fresh).endsWith(ExitCode.NOT_COMPARABLE).err())
        .contains("etcd_version: 3.5.21 against 3.6.4", "--ignore-fingerprint");
    assertThat(compare(old, fresh, "--by", "etcd_version").endsWith(ExitCode.OK).out())
        .contains("By etcd_version (baseline: 3.5.21)")
        .containsPattern("3\\.6\\.4 vs 3\\.5\\.21 +-3\\d%");
    assertThat(
            compare(old, fresh, "--by", "etcd_version", "--base", "3.6.4")
                .endsWith(ExitCode.OK)
                .out())
        .containsPattern("3\\.5\\.21 vs 3\\.6\\.4 +\\+5\\d%");
    compare(old, fresh, "--ignore-fingerprint").endsWith(ExitCode.OK);
  }

  @Test
  void showsTheMarginOfErrorFromTwoRunsInTheSummaryAndInFull() throws IOException {
    Path two = keep(1, new ResultSamples().row(ResultSamples.put(3), 2, 1.6).build());
    Path one = keep(2, new ResultSamples().row(ResultSamples.put(3), 1, 1.6).build());

    assertThat(CliRun.runBare("report", two.toString()).out()).contains("\u00b1");
    assertThat(compare(two).out()).contains("\u00b1");
    assertThat(CliRun.runBare("report", one.toString()).out()).doesNotContain("\u00b1");
    assertThat(compare(one).out()).doesNotContain("\u00b1");
  }

  @Test
  void comparesSizesThatWereMeasuredApart() throws IOException {
    Path three = keep(1, new ResultSamples().row(ResultSamples.put(3), 5, 1.6).build());
    Path seven = keep(2, new ResultSamples().row(ResultSamples.put(7), 5, 2.4).build());

    assertThat(compare(three, seven, "--by", "members").endsWith(ExitCode.OK).out())
        .contains("From 3 to 7 members:\n\n- writes to the leader with 1 client: 0.6");
    assertThat(compare(three, three, "--by", "members").endsWith(ExitCode.USAGE).err())
        .contains("both have 'put leader 1/1' with members 3");
  }

  @Test
  void listsRowsThatOneResultAloneHas() throws IOException {
    Path both = keep(1, result("3.6.4", 1.6));
    Path one = keep(2, new ResultSamples().row(ResultSamples.put(3), 5, 1.6).build());

    assertThat(compare(both, one).endsWith(ExitCode.OK).out())
        .containsSubsequence(
            "Not compared (only in 20260101T000000Z):",
            "- linearizable reads over all members at 100 clients");
  }

  @Test
  void refusesAKeyThatNoTestHas() throws IOException {
    CliRun run = compare(keep(1, ResultSamples.twoSizes()), "--by", "ttl");

    assertThat(run.endsWith(ExitCode.NOT_COMPARABLE).err()).contains("--by members");
  }

  @Test
  void comparesAnImportWithAMeasuredResultWithoutOptionsButDoesNotGateIt() throws IOException {
    Path imported = imported("table", "members,op,clients,qps\n3,put,1,312");
    Path ours = keep(1, result("3.6.4", 1.6));
    CliRun run = compare(imported, ours).endsWith(ExitCode.OK);

    assertThat(run.out()).contains("+100%");
    assertThat(run.err().lines()).hasSize(1);
    assertThat(CliRun.runBare("gate", ours.toString(), "--baseline", imported.toString()).code())
        .isNotEqualTo(ExitCode.OK);
  }

  @Test
  void comparesImportsOfTwoSizesByMembers() throws IOException {
    Path three = imported("three", "members,op,clients,qps\n3,put,1,400");
    Path seven = imported("seven", "members,op,qps\n7,put,100");

    assertThat(compare(three, seven).endsWith(ExitCode.OK).out()).contains("By members", "-75%");
  }

  @Test
  void gatesAnImportOverAllMembersAgainstAStoredOneWithoutATarget() throws IOException {
    String table = "members,op,target,qps,p99 (ms)\n3,put,%s,400,5";
    String stored = imported("stored", table.replace("%s", "-")).toString();

    CliRun.runBare(
            "gate", imported("all", table.replace("%s", "all")).toString(), "--baseline", stored)
        .endsWith(ExitCode.INCONCLUSIVE);
    CliRun.runBare(
            "gate",
            imported("leader", table.replace("%s", "leader")).toString(),
            "--baseline",
            stored)
        .endsWith(ExitCode.NOT_COMPARABLE);
  }

  private Path imported(String name, String table) throws IOException {
    Path file = Files.writeString(results.resolve(name + ".csv"), table);
    Path out = results.resolve(name);
    CliRun.runBare("import", file.toString(), "--out", out.toString()).endsWith(ExitCode.OK);
    return Repo.list(out).get(0);
  }

  @Test
  void saysWhichKeysAreInTheWayWhereNothingIsShared() throws IOException {
    Path lean = keep(1, result("3.6.4", 1.6));
    Path other = keep(2, new ResultSamples().row(ResultSamples.put(5), 5, 1.6).build());
    CliRun run = compare(lean, other).endsWith(ExitCode.NOT_COMPARABLE);

    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .containsSubsequence(
            "not comparable: the results have no test in common",
            "the closest tests are 'put leader 1/1 members=3' in 20260101T000000Z-quick and 'put leader 1/1 members=5' in 20260102T000000Z-quick, which differ in",
            "members: 3 against 5",
            "Use --by with the key that differs");
  }

  @Test
  void suggestsByOnlyWithAKeyThatMakesTheResultsComparable() throws IOException {
    Path first = keep(1, result("3.6.4", 1.6));
    Path older = keep(2, result("3.5.21", 1.6));
    Scenario put = ResultSamples.put(3);
    Iterations few =
        new Iterations(put.measurement().count(), new IterationLength.Requests(77, false));
    Path shorter =
        keep(3, new ResultSamples().row(put.with(put.load(), put.warmup(), few), 5, 1.6).build());

    assertThat(compare(first, older).err()).contains("Use --by etcd_version");
    compare(first, older, "--by", "etcd_version").endsWith(ExitCode.OK);
    assertThat(compare(first, shorter).endsWith(ExitCode.NOT_COMPARABLE).err())
        .contains("measurement: ", "--ignore-fingerprint")
        .doesNotContain("--by");
  }

  @Test
  void choosesRowsByTheirLabels() throws IOException {
    Path result = keep(1, ResultSamples.twoSizes());

    assertThat(compare(result, "--rows", "Range*100").endsWith(ExitCode.OK).out())
        .contains("range linearizable all 100/100", "linearizable reads over all members at 100")
        .doesNotContain("put leader 1/1");
    assertThat(compare(result, "--rows", "delete").endsWith(ExitCode.USAGE).err())
        .contains("--rows: no test matches 'delete'; available tests: put leader 1/1, range");
    assertThat(compare(result, "--base", "5").endsWith(ExitCode.USAGE).err())
        .contains("--base: no test has members '5'; available values: 3, 7");
    assertThat(compare(result, "--by", "colour").endsWith(ExitCode.USAGE).err())
        .contains("--by: unknown key 'colour'; test keys: members, ", "etcd_version", "or result");
  }

  private Path keep(int day, BenchResult result) throws IOException {
    return KeptResults.keep(results, "2026-01-0" + day + "T00:00:00Z", result);
  }

  private static BenchResult result(String etcdVersion, double putMs) {
    return new ResultSamples()
        .environment(ResultSamples.environment(etcdVersion))
        .row(ResultSamples.put(3), 5, putMs)
        .row(ResultSamples.range(3, Consistency.LINEARIZABLE), 5, 4.8)
        .build();
  }

  private static CliRun compare(Path result, String... options) {
    return compare(result, result, options, 1);
  }

  private static CliRun compare(Path first, Path second, String... options) {
    return compare(first, second, options, 2);
  }

  private static CliRun compare(Path first, Path second, String[] options, int results) {
    String[] args = new String[2 + results + options.length];
    args[0] = "compare";
    args[args.length - 1] = "--full";
    args[1] = first.toString();
    if (results == 2) {
      args[2] = second.toString();
    }
    System.arraycopy(options, 0, args, 1 + results, options.length);
    return CliRun.runBare(args);
  }
}
