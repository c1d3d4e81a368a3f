package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.summary.Summary;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests tables and tool output in the forms that users save, paste and type. */
class UserFilesTest {
  private static final int MAX_BYTES = 1 << 20;

  private static ImportedFile read(String name, String... settings) throws ImportException {
    try {
      Path file =
          Path.of(
              Objects.requireNonNull(UserFilesTest.class.getResource("brought/" + name), name)
                  .toURI());
      return Fixtures.read(name, TextFile.read(file, MAX_BYTES), settings);
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Formats a row's known keys and figures, with latencies in ms and rates per second. */
  private static String said(ScenarioResult row) {
    ImportedFigures figures = Fixtures.figures(row);
    String keys =
        Stream.of(ScenarioKey.values())
            .filter(key -> key != ScenarioKey.DRIVER && key != ScenarioKey.KEY_SPACE)
            .flatMap(key -> row.key(key).stream())
            .collect(Collectors.joining(" "));
    String quantiles =
        figures.quantilesNs().entrySet().stream()
            .map(quantile -> " p" + quantile.getKey() + "=" + ms(quantile.getValue()))
            .collect(Collectors.joining());
    return keys
        + (figures.requests() == null ? "" : " n=" + figures.requests())
        + (figures.meanNs() == null ? "" : " mean=" + ms(figures.meanNs()))
        + quantiles
        + (figures.okPerSec() == null ? "" : " qps=" + figures.okPerSec())
        + (row.verdict().valid() ? "" : " " + row.verdict().label());
  }

  private static double ms(@Nullable Double ns) {
    return ns == null ? Double.NaN : Math.rint(ns / 1e2) / 1e4;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          clean.csv | | 3 put leader 100 100 mean=46.9 qps=2114.0
          badge-first.md | | 3 put leader 100 100 mean=46.9 qps=2114.0
          excel-unicode-text.txt | | 3 put leader 100 100 mean=46.9 qps=2114.0
          excel-sep-line.csv | | 3 put leader 100 100 mean=46.9 qps=2114.0
          title-above.csv | | 3 put leader 100 100 mean=46.9 qps=2114.0
          point-thousands.csv | | 3 put leader 100 1000 n=10000 mean=188.0 qps=5319.0
          powers.md | | 3 put 100 n=10000 p990=9.5
          requests-per-sec.csv | | 3 put 100 mean=46.9 qps=2114.0
          throughput-unit.csv | | 3 put 100 qps=2114.0
          quoted-consistency.txt | members=1 | 1 range serializable 1 1 n=2000 mean=1.2 p100=0.6 p250=0.7 p500=0.9 p750=1.1 p900=1.7 p950=2.7 p990=7.5 p999=15.4 qps=835.0859
          renamed-binary.txt | members=3 | 3 put 8 256 10 100 n=1000 mean=21.8 p100=12.0 p250=15.4 p500=20.1 p750=26.1 p900=34.1 p950=38.9 p990=53.3 p999=68.9 qps=4590.4075
          rhel-prompt.txt | members=1 | 1 put leader 8 256 1 1 n=2000 mean=1.2 p100=0.6 p250=0.7 p500=0.9 p750=1.1 p900=1.7 p950=2.7 p990=7.5 p999=15.4 qps=835.0859
          ci-log-timestamps.txt | members=1 | 1 put leader 8 256 1 1 n=2000 mean=1.2 p100=0.6 p250=0.7 p500=0.9 p750=1.1 p900=1.7 p950=2.7 p990=7.5 p999=15.4 qps=835.0859
          secs-with-a-period.md | members=3 | 3 put 1000 mean=80.2 qps=12423.2
          """)
  void readsWhatIsMeant(String file, @Nullable String setting, String row) throws Exception {
    String[] settings = setting == null ? new String[0] : new String[] {setting};

    assertThat(read(file, settings).rows()).extracting(UserFilesTest::said).containsExactly(row);
  }

  @Test
  void readsAllDigitsThatAScriptWrites() throws Exception {
    assertThat(read("from-a-script.csv").rows())
        .extracting(row -> Fixtures.figures(row).okPerSec())
        .containsExactly(1223.2415902140672, 1011.1223458038423, 901.7132551848512);
  }

  @Test
  void givesMergedCellsTheirValueAndSaysSo() throws Exception {
    ImportedFile file = read("merged-cells.md");

    assertThat(file.rows())
        .extracting(row -> row.key(ScenarioKey.MEMBERS).orElse(""))
        .containsExactly("7", "7", "3", "3");
    assertThat(file.warnings())
        .anyMatch(
            text ->
                text.contains(
                    "from line 4 onward: blank cells in 'Members' are treated as merged"));
  }

  @Test
  void refusesMergedCellsWhereTheUserSaysAnotherValue() {
    assertThatThrownBy(() -> read("merged-cells.md", "members=3"))
        .hasMessage(
            "merged-cells.md, line 4, column 'Members': the cell is blank and the value above it"
                + " is 7, so it may be a merged cell; enter the value, or enter '-' to use -p"
                + " members=3");
  }

  @Test
  void readsRowsBehindAnEmptyLine() throws Exception {
    assertThat(read("rows-after-blank-line.md").rows())
        .extracting(UserFilesTest::said)
        .containsExactly("3 put qps=2114.0", "7 put qps=529.0");
  }

  @Test
  void keepsTheVersionOfEachRow() throws Exception {
    ImportedFile file = read("two-versions.csv");

    assertThat(file.rows())
        .extracting(row -> row.importedRow().orElseThrow().etcdVersion())
        .containsExactly("3.5.16", "3.6.1", null);
    assertThat(file.warnings())
        .containsExactly(
            "the rows come from different etcd versions (3.5.16, 3.6.1), which may explain"
                + " differences between them");
  }

  @Test
  void makesVariantsOfRowsThatOnlyTheirVersionTellsApart() throws Exception {
    assertThat(read("versions-as-rows.csv", "members=3").rows())
        .hasSize(2)
        .allMatch(
            row ->
                row.key(ScenarioKey.VARIANT)
                    .equals(row.importedRow().map(ImportedRow::etcdVersion)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          command-above-table.md | members=3 | 3 put 16 512 12 48 local qps=5200.0; 3 put 16 512 12 48 network qps=1900.0
          rate-without-slash.csv | etcd_version=3.5 | 3 put qps=5210.4; 5 put qps=4630.8
          linearizable-in-chinese.md | etcd_version=3.5 | 3 range linearizable 50 qps=21400.0; 3 range serializable 50 qps=48900.0
          eleven-members.csv | etcd_version=3.5 | 3 put 50 qps=9100.0; 7 put 50 qps=7400.0; 11 put 50 qps=5900.0
          unit-second.md | members=3 operation=put | 3 put 4 p990=21.0 qps=610.25; 3 put 40 p990=37.0 qps=4920.5
          version-column.md | members=3 operation=put | 3 put 16 旧 p990=19.0 qps=2400.0; 3 put 16 新 p990=13.0 qps=3100.0
          flags-in-titles.md | members=3 operation=put | 3 put 16 64 8 p990=11.0 qps=1900.0; 3 put 16 8192 8 p990=24.0 qps=1150.0
          annotated-size.md | target=leader | 1 put leader mean=0.9 p990=2.0; 3 put leader mean=2.2 p990=7.0; 7 put leader mean=3.0 p990=11.0
          sizes-as-columns.md | target=all | 3 put all 50 qps=8200.0; 5 put all 50 qps=7100.0; 7 put all 50 qps=6150.0
          builds-as-columns.md | members=3 | 3 put 64 Stock qps=12400.0; 3 put 64 Tuned qps=13020.0; 3 range Stock qps=30000.0; 3 range Tuned qps=29700.0
          figures-in-one-cell.md | target=all | 3 put all 1 etcd-v3.5.20 p990=12.5 qps=210.0; 3 put all 1 etcd-v3.6.4 p990=11.0 qps=225.0; 3 put all 200 etcd-v3.5.20 p990=88.0 qps=6100.0; 3 put all 200 etcd-v3.6.4 p990=74.5 qps=6900.0
          """)
  void readsEveryRowOfATable(String file, String settings, String rows) throws Exception {
    assertThat(read(file, settings.split(" ", -1)).rows())
        .extracting(UserFilesTest::said)
        .containsExactly(rows.split("; ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "underlined-titles.rst, Shared volume, 6120.44, Local NVMe, 15480.91",
    "labelled-outputs.log, disk=network, 3150.2, disk=local, 8820.7"
  })
  void labelsAboveOutputsBecomeTheirVariants(
      String file, String first, double firstPerSec, String second, double secondPerSec)
      throws Exception {
    assertThat(read(file, "members=3", "operation=put").rows())
        .extracting(row -> row.scenario().variant(), ScenarioResult::okPerSec)
        .containsExactly(tuple(first, firstPerSec), tuple(second, secondPerSec));
  }

  @ParameterizedTest
  @CsvSource({
    "throughput_ops_sec, qps",
    "tput, qps",
    "thrpt (req/s), qps",
    "avg_reqs_sec, qps",
    "opsSec, qps",
    "req_s, qps",
    "kops_sec, kqps",
    "writes_sec, write_qps",
    "线性化读 QPS, linearizable_read_qps",
    "可串行化读 QPS, serializable_read_qps",
    "avg_req_s, latency_mean_s",
    "p99_writes_sec, write_latency_p99_s",
    "平均RT(ms), latency_mean_ms",
    "n_nodes, members",
    "total_sec, unread"
  })
  void readsTheHeadingsOfScripts(String heading, String role) {
    assertThat(RoleNames.of(Headings.of(heading))).isEqualTo(role);
  }

  @Test
  void comparesASummaryWithoutATitleWithItsVariant() throws Exception {
    BenchResult result = Fixtures.result(List.of(read("unnamed-baseline.md", "members=3")));
    List<Comparison.Row> rows = Comparison.by(ScenarioKey.VARIANT, result).groups().get(0).rows();

    assertThat(rows).extracting(row -> row.result().okPerSec()).containsExactly(20_000.0, 12_500.0);
    assertThat(
            Summary.of(Comparison.by(ScenarioKey.VARIANT, result), List.of(result))
                .headline()
                .changes())
        .singleElement()
        .satisfies(change -> assertThat(change.ratio()).isEqualTo(0.625));
  }

  @Test
  void usesRowsWithIdleClientsInTheAnswer() throws Exception {
    ImportedFile file = read("idle-clients.txt", "members=3");

    assertThat(file.rows())
        .extracting(Fixtures::codes)
        .containsExactly(
            List.of(), List.of(Finding.Code.CLIENTS_IDLE), List.of(Finding.Code.CLIENTS_IDLE));
    assertThat(Summary.of(Fixtures.result(List.of(file))).answer()).contains("14,000");
  }

  @ParameterizedTest
  @CsvSource({"3, all", "5,"})
  void targetsAllMembersOnlyIfEachHasAnEndpoint(int members, @Nullable String target)
      throws Exception {
    assertThat(read("all-endpoints.txt", "members=" + members).rows())
        .extracting(row -> row.key(ScenarioKey.TARGET).orElse(null), ScenarioResult::okPerSec)
        .containsExactly(tuple("leader", 7500.0), tuple(target, 10_000.0));
  }

  @Test
  void readsAllSummariesIfOneEndsAfterItsHistogram() throws Exception {
    ImportedFile file = read("one-cut-summary.txt", "members=3");

    assertThat(file.rows().get(0).importedRow().map(ImportedRow::runs).orElseThrow())
        .extracting(ImportedFigures::okPerSec, run -> run.quantilesNs().size())
        .containsExactly(tuple(2500.0, 0), tuple(2600.0026, 8));
    assertThat(file.rows().get(1).okPerSec()).isEqualTo(4000);
    assertThat(file.warnings()).anyMatch(text -> text.startsWith("one-cut-summary.txt, line 3:"));
  }

  @Test
  void makesARowOfEachOperationThatARowHas() throws Exception {
    assertThat(read("write-and-read-qps.md").rows())
        .extracting(UserFilesTest::said)
        .containsExactly(
            "3 put qps=10000.0", "3 range qps=40000.0", "5 put qps=8000.0", "5 range qps=60000.0");
  }

  @Test
  void readsTablesOfThroughputAlone() throws Exception {
    assertThat(read("only-throughput.md").rows())
        .extracting(UserFilesTest::said)
        .containsExactly("3 put qps=10000.0", "5 put qps=8000.0");
  }

  @Test
  void readsPercentilesByTheirNumber() throws Exception {
    assertThat(read("etcd-3-demo-docs.md", "members=1").rows())
        .extracting(UserFilesTest::said)
        .containsExactly(
            "1 range 256 1 p900=0.6 qps=1930.0", "1 range 256 64 p900=7.3 qps=12480.0");
  }

  /** Small tables, each on one line, with / between its lines. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      quoteCharacter = '`',
      textBlock =
          """
          op,clients,QPS (3 nodes),QPS (7 nodes)/write,1,251,31 ! 3 put 1 qps=251.0; 7 put 1 qps=31.0
          | | 3 members | 7 members |/|---|---|---|/| write QPS | 2114 | 529 | ! 3 put qps=2114.0; 7 put qps=529.0
          cluster,op,qps/3 nodes,put,2114/7-node,put,529 ! 3 put qps=2114.0; 7 put qps=529.0
          members  op    clients  qps/3        put   100      2114/7        read  1        529 ! 3 put 100 qps=2114.0; 7 range 1 qps=529.0
          op,clients,qps/3 nodes,,/write,1,251/7 nodes,,/write,1,31 ! 3 put 1 qps=251.0; 7 put 1 qps=31.0
          members,op,latency,throughput/,,ms,req/s/3,put,46.9,2114 ! 3 put mean=46.9 qps=2114.0
          集群规模，操作，平均延迟（毫秒），每秒请求数/3，写，46.9，2114 ! 3 put mean=46.9 qps=2114.0
          members;op;qps/3;put;2.114,5/5;put;1.900 ! 3 put qps=2114.5; 5 put qps=1900.0
          members,op,p99,qps/3,put,0.95s,2.1k/5,put,950µs,10K ! 3 put p990=950.0 qps=2100.0; 5 put p990=0.95 qps=10000.0
          |members|op|qps|/|--|--|--|/|3|put|2114 ± 20|/|5|put|~1900[^1]| ! 3 put qps=2114.0; 5 put qps=1900.0
          [etcd, May]/members,op,qps/3,put,2114 ! 3 put qps=2114.0
          ```csv/members,op,qps/3,put,2114/``` ! 3 put qps=2114.0
          +---+---+---+/|members|op|qps|/+---+---+---+/|3|put|2114|/+---+---+---+ ! 3 put qps=2114.0
          > members | op | qps/> --- | --- | ---/> 3 | put | 2114 ! 3 put qps=2114.0
          """)
  void readsTablesOfOtherForms(String table, String rows) throws Exception {
    assertThat(Fixtures.read("t", table.replace("/", "\n").replace("req\ns", "req/s")).rows())
        .extracting(UserFilesTest::said)
        .containsExactly(rows.split("; ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          members,op,requests,qps/3,put,10.000,46.9 ! line 2, column 'requests': a point could be a decimal separator or a thousands separator here
          members,op,qps/3,put,21¹ ! column 'qps': '¹' could be an exponent, a fraction or a footnote marker
          cluster,op,qps/a,put,21 ! does not specify the number of members; unrecognized columns: 'cluster'. If none of them holds it, set it for all rows with -p members=3
          nodes,op,total (s)/3,put,21 ! line 1 has no recognized latency or throughput column
          members,op,clients,latency,qps/3,put,1,5,200/5,put,1,0.005,200 ! throughput x latency / clients suggests ms in t, line 2, and s in t, line 3
          members,op,latency,qps/3,put,5,200 ! column 'latency': the latency has no unit;
          <table><tr><th>QPS</th></tr></table> ! HTML and XML cannot be imported
          """)
  void namesWhatItCannotRead(String table, String message) {
    assertThatThrownBy(() -> Fixtures.read("t", table.replace("/", "\n")))
        .isInstanceOf(ImportException.class)
        .hasMessageContaining(message);
  }

  @Test
  void refusesATableOfSingleRequests() {
    String table = "members,op,latency (ms)\n" + "3,put,1.5\n".repeat(20_000);

    assertThatThrownBy(() -> Fixtures.read("t", table))
        .hasMessageContaining("the limit for tables is 20000; each row must describe one test");
  }

  @Test
  void refusesACommaThatNothingInTheTableExplains() {
    assertThatThrownBy(() -> read("comma-decimals.tsv"))
        .hasMessageStartingWith(
            "comma-decimals.tsv, line 2, column 'p50 (ms)': a comma could be a decimal separator");
  }

  @Test
  void findsTheUnitAndTheMembersOfATableThatNamesNeither() throws Exception {
    ImportedFile file = read("latency-without-unit.md");

    assertThat(file.rows())
        .extracting(UserFilesTest::said)
        .containsExactly(
            "5 put leader 8 128 1 1 mean=5.2 qps=191.0",
            "5 put all 8 128 50 50 mean=33.1 qps=1507.0",
            "5 range linearizable 8 128 50 50 mean=12.4 qps=4021.0",
            "5 range serializable 8 128 50 50 mean=61.7 qps=9120.0 LITTLES_LAW");
    assertThat(file.warnings())
        .isEqualTo(
            List.of(
                "latency-without-unit.md, line 5, column 'latency': the latency has no unit;"
                    + " assuming ms, because throughput x latency then roughly matches the number"
                    + " of clients in 3 of 4 rows"));
  }
}
