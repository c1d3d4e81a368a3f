package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.imports.GivenKeys;
import org.etcdbench.imports.ImportException;
import org.etcdbench.imports.ImportFormat;
import org.etcdbench.imports.ImportedFile;
import org.etcdbench.imports.ImportedResult;
import org.etcdbench.imports.Importer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows the advice in each refusal of {@code import}, and checks the rows that result. */
class ImportAdviceTest {
  private static final String PUT = "benchmark --clients=10 put\n";
  private static final String THREE = "benchmark --endpoints=a,b,c put\n" + output(900);
  private static final String FIVE = "benchmark --endpoints=a,b,c,d,e put\n" + output(700);
  private static final String PERFDASH =
      "{\"version\":\"v1\",\"dataItems\":[{\"data\":{\"Perc50\":%d},\"unit\":\"ms\",\"labels\":{\"Operation\":\"PUT\"}}]}";
  private static final String DBTESTER =
      ",etcd-v3.5\nTOTAL-REQUEST-NUMBER,1000\nAVG-THROUGHPUT,%d req/sec\n";
  private static final String YCSB =
      "Run finished\nUPDATE - Takes(s): 1.0, Count: 900, OPS: %d, Avg(us): 900\n";
  private static final String CHECK =
      "PASS: Throughput is %d writes/s\nPASS: Slowest request took 0.0%<ds\nPASS\n";

  @TempDir Path directory;

  /** The files and the arguments of an import. */
  private record Input(List<String> names, List<String> texts, String options) {
    static Input of(String options, String... texts) {
      return new Input(List.of("a", "b").subList(0, texts.length), List.of(texts), options);
    }

    Input named(String... others) {
      return new Input(List.of(others), texts, options);
    }

    Input with(String others) {
      return new Input(names, texts, others);
    }

    Input edited(String regex, String replacement) {
      return new Input(
          names, texts.stream().map(text -> text.replaceAll(regex, replacement)).toList(), options);
    }

    /** Imports without saving a result, which would take most of the test's time. */
    List<ImportedFile> read() throws ImportException {
      ImportFormat format = values("--from").map(ImportFormat::parse).findAny().orElse(null);
      List<ImportedFile> files =
          new Importer(GivenKeys.parse(values("-p").toList()), format)
              .withMeanings(values("--as").toList())
              .read(Streams.zip(names.stream(), texts.stream(), Map::entry).toList());
      ImportedResult.requireDistinctRows(files);
      return files;
    }

    private Stream<String> values(String option) {
      return Pattern.compile(option + " (\\S+)")
          .matcher(options)
          .results()
          .flatMap(found -> Stream.of(found.group(1).split(",", -1)));
    }

    Case told(String advice, UnaryOperator<Input> following, String rows) {
      return new Case(this, advice, following.apply(this), rows);
    }
  }

  /**
   * A refused input, and the same after following one piece of the advice.
   *
   * @param rows the members, operation and throughput of each imported test
   */
  private record Case(Input refused, String advice, Input followed, String rows) {
    @Override
    public String toString() {
      return advice;
    }
  }

  private static String output(int perSec) {
    return String.format(
        Locale.ROOT,
        "Summary:\n  Total: %.4f secs.\n  Requests/sec: %d.0000\n\n",
        10_000.0 / perSec,
        perSec);
  }

  private static Stream<Case> sizes() {
    String both = "3 put 900; 5 put 700";
    Input files = Input.of("", THREE, FIVE);
    Input tables = Input.of("", "op,qps\nput,900\n", "op,qps\nput,700\n");
    return Stream.of(
        files.told("its name", in -> in.named("3-members", "5-members"), both),
        files.told("its folder's", in -> in.named("3-members/a", "5-members/a"), both),
        Input.of("", THREE + FIVE)
            .told(
                "'## 3 members'",
                in -> Input.of("", "## 3 members\n" + THREE + "## 5 members\n" + FIVE),
                both),
        files
            .with("-p members=3")
            .told("omit -p members, and", in -> files.named("3-members", "5-members"), both),
        files
            .named("3-nodes", "5-nodes")
            .with("-p members=3")
            .told("omit -p members to", in -> in.with(""), both),
        Input.of("-p members=5", "## 1 node\n" + FIVE)
            .told("reword", in -> in.edited("1 node", "1 host"), "5 put 700"),
        files
            .named("3-nodes", "3-nodes-b")
            .told("correct the size", in -> in.named("3-nodes", "5-nodes"), both),
        Input.of("", "## 5 nodes\n" + FIVE + "## 3 nodes\n" + output(900))
            .told(
                "put a command",
                in -> Input.of("", "## 5 nodes\n" + FIVE + "## 3 nodes\n" + THREE),
                "5 put 700; 3 put 900"),
        Input.of("-p members=5", "We had 3 nodes.\n" + THREE + "Then we had 5 nodes.\n" + FIVE)
            .told(
                "directly above each",
                in -> in.edited("(\\d) nodes.\n", "$0## $1 members\n").with(""),
                both),
        Input.of("", FIVE).told("-p members=5", in -> in.with("-p members=5"), "5 put 700"),
        tables.told("-p members=3", in -> in.with("-p members=3"), "3 put 900; 3 put 700"),
        tables.told(
            "a column Members",
            in -> Input.of("", "Members,op,qps\n3,put,900\n", "Members,op,qps\n5,put,700\n"),
            both),
        Input.of("", "members,op,qps\n3,put,900\n101,put,500\n")
            .told("--as 101=VALUE", in -> in.with("--as 101=ignore"), "3 put 900"),
        Input.of("-p members=3", "nodes,op,qps\n100,put,900\n500,put,700\n")
            .told(
                "--as nodes=ROLE",
                in -> in.with("-p members=3 --as nodes=variant"),
                "3 put 900; 3 put 700"));
  }

  private static Stream<Case> duplicates() {
    String options = "-p members=3,operation=put";
    String variants = "3 put 900; 3 put 700";
    Input table = Input.of(options, "op,qps\nput,900\nput,700\n");
    List<Case> cases = new ArrayList<>();
    for (IntFunction<String> tool :
        List.<IntFunction<String>>of(
            ImportAdviceTest::output, DBTESTER::formatted, YCSB::formatted)) {
      String first = tool.apply(900);
      String second = tool.apply(700);
      String titled = "## SSD\n" + first + "## HDD\n" + second;
      cases.add(
          Input.of(options, first + second)
              .told("'## SSD'", in -> Input.of(options, titled), variants));
    }
    return Stream.concat(
        cases.stream(),
        Stream.of(
            Input.of(options, output(900) + output(700))
                .told("put their command", in -> in.edited("\\A", PUT), "3 put 800"),
            Input.of(options, output(900), output(700))
                .named("put-1", "put-2")
                .told("put their command", in -> in.edited("\\A", PUT), "3 put 800"),
            Input.of(options, CHECK.formatted(150) + CHECK.formatted(148))
                .told(
                    "put their command",
                    in -> in.edited("\\A", "etcdctl check perf\n"),
                    "3 put 149"),
            Input.of(options, YCSB.formatted(900) + YCSB.formatted(700))
                .told(
                    "keep the properties",
                    in -> in.edited("Run", "\"threadcount\"=\"1\"\nRun"),
                    "3 put 800"),
            Input.of(
                    options,
                    "## SSD\n" + PUT + output(900) + "## HDD\n" + output(700) + output(700))
                .told("remove the copy", in -> in.edited("Summary:[^S]*\\z", ""), variants),
            table.told(
                "a column Variant",
                in -> Input.of(options, "Variant,op,qps\nSSD,put,900\nHDD,put,700\n"),
                variants),
            table.told(
                "a column Run",
                in -> Input.of(options, "Run,op,qps\n1,put,900\n2,put,700\n"),
                "3 put 800")));
  }

  private static Stream<Case> operations() {
    String size = "-p members=3";
    String table = "| qps |\n|--|\n| 900 |\n";
    Input reads = Input.of(size + ",operation=put", "## Read 1M keys\n" + table);
    Input lists = Input.of(size, "## List 500 keys\n" + table);
    Input cell = Input.of(size + ",operation=put", "case,qps\nGet of a hot key,900\n");
    return Stream.of(
        Input.of(size, table)
            .told("-p operation=put", in -> in.with(size + ",operation=put"), "3 put 900"),
        reads.told("omit that option", in -> in.with(size), "3 range 900"),
        reads.told("reword the title", in -> in.edited("Read ", ""), "3 put 900"),
        lists.told("-p operation=list", in -> in.with(size + ",operation=list"), "3 list 900"),
        lists
            .with(size + ",operation=put")
            .told("-p operation=list", in -> in.with(size + ",operation=list"), "3 list 900"),
        cell.told(
            "the role operation",
            in -> in.with(in.options() + " --as case=operation"),
            "3 range 900"),
        cell.told("or variant", in -> in.with(in.options() + " --as case=variant"), "3 put 900"));
  }

  /** A case that an edit turns into 900 puts per second. */
  private static Case put(String text, String advice, String regex, String replacement) {
    return Input.of("-p members=3,operation=put", text)
        .told(advice, in -> in.edited(regex, replacement), "3 put 900");
  }

  private static Case put(String text, String advice, String options) {
    return Input.of("-p members=3,operation=put", text)
        .told(advice, in -> in.with(in.options() + " " + options), "3 put 900");
  }

  private static Stream<Case> tables() {
    return Stream.of(
        put("3,put,900\n", "'members,operation,qps'", "\\A", "members,operation,qps\n"),
        put("op,Durchsatz\nput,900\n", "--as Durchsatz=ROLE", "--as Durchsatz=qps"),
        put("|op|Durchsatz|\n|-|-|\n|put|900|\n", "--as Durchsatz=ROLE", "--as Durchsatz=qps"),
        put("op,qps\nSchreiben,900\n", "--as Schreiben=VALUE", "--as Schreiben=put"),
        put("qps,ops\n900,5\n", "or ignore it", "--as ops=ignore"),
        put("qps,latency\n900,5\n", "--as latency=ROLE", "--as latency=latency_mean_ms"),
        put("qps,latency\n900,5\n", "'Average latency (ms)'", "latency", "Average latency (ms)"),
        put("qps,p99\n900,5\n", "to each cell", ",5", ",5 ms"),
        put(
            "write qps,read qps,p99 ms\n900,,5\n",
            "specify that in the header",
            "p99",
            "write p99"),
        put("clients,rate,qps\n4,900,900\n", "--as clients=ignore", "--as clients=ignore"),
        put("requests,qps\n10,000,900\n", "\"10,000\"", "10,000", "\"10,000\""),
        put("requests,qps\n10.000,900.0\n", "write 10000", "10.000", "10000"),
        put("p99 ms,qps\n\"1,5\",900.0\n", "decimal point", "1,5", "1.5"),
        put("op,qps\nput,900¹\n", "plain digits", "¹", ""),
        put("op,clients,qps\n\"put, 8 clients\",4,900\n", "remove one of them", ", 8 clients", ""),
        put(
            "|qps|notes|\n|-|-|\n|900|" + "x".repeat(4000) + "|\n",
            "remove columns",
            "(?:notes|x+|(?<=-\\|)-)\\|",
            ""),
        put("<table><tr><td>qps<tr><td>900</table>", "save it as CSV", ".+", "qps\n900"),
        Input.of("-p members=3,operation=put --as Tail=old:latency_p99_ms", "qps,Tail\n900,5\n")
            .told("old:qps", in -> in.with(in.options() + " --as qps=old:qps"), "3 put 900"),
        Input.of("", "members,op,clients,latency,qps\n3,put,1,5,200\n5,put,1,0.005,200\n")
            .told(
                "unit to each cell",
                in -> in.edited(",(5|0.005),2", ",5 ms,2"),
                "3 put 200; 5 put 200"),
        Input.of("", "clients,members,op,qps\n1,3,put,900\n2,,put,700\n")
            .told("enter the value", in -> in.edited(",,", ",3,"), "3 put 900; 3 put 700"),
        Input.of("-p members=5", "clients,members,op,qps\n1,3,put,900\n2,,put,700\n")
            .told("enter '-'", in -> in.edited(",,", ",-,"), "3 put 900; 5 put 700"));
  }

  private static Stream<Case> outputs() {
    String size = "-p members=3,operation=put";
    String mixed = PUT + output(900) + "| qps |\n|--|\n| 700 |\n";
    String other = "benchmark --clients=20 put\n";
    return Stream.of(
        put(mixed, "--from benchmark", "--from benchmark"),
        Input.of(size, mixed)
            .told("--from markdown", in -> in.with(size + " --from markdown"), "3 put 700"),
        Input.of(size + " --from markdown", "op,qps\nput,900\n")
            .told("omit --from", in -> in.with(size), "3 put 900"),
        Input.of("-p members=1", "DATA,1,32,256,700:900\n")
            .told(
                "--from rw-heatmaps",
                in -> in.with("-p members=1 --from rw-heatmaps"),
                "1 list 700; 1 put 900"),
        Input.of(size, "benchmark put --turbo=1\n" + output(900))
            .told(
                "-p variant=TEXT",
                in -> in.edited(" --turbo=1", "").with(size + ",variant=turbo"),
                "3 put 900"),
        Input.of(size, PUT + other + output(900) + output(700))
            .told(
                "directly before",
                in -> Input.of(size, PUT + output(900) + other + output(700)),
                "3 put 900; 3 put 700"),
        put(PUT + "Final summary:\n" + output(900), "remove that heading", "Final summary:\n", ""),
        put(
            DBTESTER.formatted(900).replace(",etcd-v3.5\n", ""),
            "include its header row",
            "\\A",
            ",etcd-v3.5\n"),
        Input.of(
                size, DBTESTER.formatted(900) + DBTESTER.formatted(700).replace(",etcd-v3.5\n", ""))
            .told(
                "its header row",
                in -> in.edited("sec\nTOTAL", "sec\n## New\n,etcd-v3.6\nTOTAL"),
                "3 put 900; 3 put 700"));
  }

  private CliRun imports(Input input, String results) throws IOException {
    List<String> args = new ArrayList<>(List.of("import", "--out", path(results)));
    for (int i = 0; i < input.texts().size(); i++) {
      Path file = directory.resolve(results + "-in").resolve(input.names().get(i));
      Files.createDirectories(file.getParent());
      args.add(Files.writeString(file, input.texts().get(i)).toString());
    }
    Stream.of(input.options().split(" ", -1)).filter(word -> !word.isEmpty()).forEach(args::add);
    return CliRun.runBare(args.toArray(String[]::new));
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }

  private Path saved(String results) throws IOException {
    return Repo.list(directory.resolve(results)).get(0);
  }

  @ParameterizedTest
  @MethodSource({"sizes", "duplicates", "operations", "tables", "outputs"})
  void followingTheAdviceGivesTheRightRows(Case one) throws Exception {
    assertThat(imports(one.refused(), "refused").endsWith(ExitCode.USAGE).err())
        .containsIgnoringWhitespaces(one.advice());

    assertThat(
            one.followed().read().stream()
                .flatMap(file -> file.rows().stream())
                .map(
                    row ->
                        row.scenario().members()
                            + " "
                            + row.scenario().operation().label()
                            + " "
                            + Math.round(row.okPerSec()))
                .collect(Collectors.joining("; ")))
        .isEqualTo(one.rows());
  }

  @Test
  void filesThatNothingDistinguishesCanBeComparedAsTwoResults() throws IOException {
    Input both = Input.of("-p members=3", PERFDASH.formatted(4), PERFDASH.formatted(6));
    assertThat(imports(both, "both").endsWith(ExitCode.USAGE).err()).contains("separately");

    imports(Input.of(both.options(), both.texts().get(0)), "old").endsWith(ExitCode.OK);
    imports(Input.of(both.options(), both.texts().get(1)), "new").endsWith(ExitCode.OK);

    CliRun.runBare("compare", saved("old").toString(), saved("new").toString())
        .endsWith(ExitCode.OK);
  }

  @Test
  void theCommandThatARefusalNamesReadsTheFile() throws IOException {
    imports(Input.of("", THREE).named("3-nodes"), "first").endsWith(ExitCode.OK);
    String result = saved("first").resolve(ResultStore.RUN_JSON).toString();
    Input status =
        Input.of("", "192.0.2.1:2379, 2c51e7a90b34d8f6, 3.5.25, 52 MB, true, false, 6, 9, 9, \n");

    assertThat(CliRun.runBare("import", result).endsWith(ExitCode.USAGE).err()).contains("report");
    CliRun.runBare("report", result).endsWith(ExitCode.OK);
    assertThat(imports(status, "status").endsWith(ExitCode.USAGE).err()).contains("diagnose");
    CliRun.runBare("diagnose", path("status-in/a")).endsWith(ExitCode.OK);
  }

  @Test
  void aRefusalThatNoMeaningResolvesSuggestsNone() throws IOException {
    Input input = Input.of("", "members,op,Streams,qps\n3,put,4,900,1\n");

    assertThat(imports(input, "results").endsWith(ExitCode.USAGE).err()).doesNotContain("--as");
  }
}
