package org.etcdbench.diagnose.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.report.write.OperatorFormat;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PreflightReportTest {
  private static final int COLUMNS = 120;

  private static final Check PASSED =
      new Check(
          Topic.HEALTH,
          "m1",
          Verdict.PASS,
          "answered in 1.50 ms",
          "linearizable read, no alarm",
          "etcdctl endpoint health");

  private final Locale before = Locale.getDefault();

  @AfterEach
  void restoreTheLocale() {
    Locale.setDefault(before);
  }

  private static PreflightReport unfit() {
    return new PreflightReport(
        List.of(
            PASSED,
            new Check(
                Topic.HEALTH,
                "etcd-2.a-rather-long-name.example.org:2379",
                Verdict.FAIL,
                "no answer within 5 s from https://etcd-2.a-rather-long-name.example.org:2379;"
                    + " nothing else was asked of it",
                "linearizable read, no alarm",
                "etcdctl endpoint health"),
            new Check(
                Topic.WAL_FSYNC,
                "m1",
                Verdict.WARN,
                "p99 about 12.00 ms (between 8.00 ms and 16.00 ms) of 10000 syncs since it started"
                    + " 3 h ago",
                "p99 < 10 ms",
                "etcd FAQ: 'failed to send out heartbeat on time'"),
            new Check(
                Topic.FSYNC,
                "generator",
                Verdict.UNKNOWN,
                "not measured: name a directory on etcd's disk with --dir",
                "p99 < 10 ms",
                "etcd FAQ: 'failed to send out heartbeat on time'")));
  }

  static Stream<Arguments> goldens() {
    return Stream.of("en", "tr-TR", "ar-EG-u-nu-arab")
        .flatMap(
            locale ->
                Stream.of(OperatorFormat.values()).map(format -> Arguments.of(locale, format)));
  }

  @ParameterizedTest
  @MethodSource("goldens")
  void looksTheSameInEveryLocale(String locale, OperatorFormat format) throws IOException {
    Locale.setDefault(Locale.forLanguageTag(locale));

    assertThat(text(unfit(), format)).isEqualTo(golden("preflight." + format.label()));
  }

  @Test
  void keepsTo120Columns() throws IOException {
    assertThat(text(unfit(), OperatorFormat.TABLE).lines())
        .allMatch(line -> line.length() <= COLUMNS);
  }

  @Test
  void isFitAsLongAsNothingFails() throws IOException {
    PreflightReport warned =
        new PreflightReport(List.of(PASSED, unfit().checks().get(2), unfit().checks().get(3)));

    assertThat(warned.fit()).isTrue();
    assertThat(text(warned, OperatorFormat.TABLE)).startsWith("INCOMPLETE ").contains("1 of 3");
    assertThat(text(new PreflightReport(List.of(PASSED)), OperatorFormat.TABLE))
        .startsWith("READY ");
    assertThat(unfit().fit()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"HEALTH, true", "MEMBERS, true", "METRICS, false", "LEADER, false"})
  void theJsonTellsASkippedMemberFromOtherUnknownChecks(Topic topic, boolean skipped)
      throws IOException {
    Check unknown = new Check(topic, "m2", Verdict.UNKNOWN, "no response", "a response", "FAQ");

    assertThat(text(new PreflightReport(List.of(PASSED, unknown)), OperatorFormat.JSON))
        .containsPattern("\"skippedMember\" ?: ?" + skipped);
  }

  @ParameterizedTest
  @CsvSource({
    "PASS, JOIN          The estimate.",
    "WARN, JOIN          The estimate.",
    "UNKNOWN, JOIN          No estimate: the estimate."
  })
  void beginsWithTheJoinEstimateWhateverItsVerdict(Verdict verdict, String firstLine)
      throws IOException {
    Check join = new Check(Topic.JOIN, "cluster", verdict, "the estimate", "< 120 s", "kubeadm");
    PreflightReport report = new PreflightReport(List.of(PASSED, join));
    StringBuilder summary = new StringBuilder();

    TerminalWriter.PLAIN.writeSummary(new PreflightView(report.checks()).document(), summary);

    assertThat(summary.toString())
        .startsWith(firstLine + "\n\n" + (verdict == Verdict.UNKNOWN ? "INCOMPLETE" : "READY"));
    assertThat(text(report, OperatorFormat.TABLE)).startsWith(firstLine + "\n\n");
  }

  @Test
  void theSummaryHasOneNoteForACheckThatCouldNotBeMadeOnSeveralMembers() throws IOException {
    List<Check> checks = new ArrayList<>(List.of(PASSED));
    for (int i = 1; i <= 3; i++) {
      checks.add(
          new Check(
              Topic.WAL_FSYNC,
              "m" + i,
              Verdict.UNKNOWN,
              "only " + i + " syncs",
              "p99 < 10 ms",
              "FAQ"));
    }
    StringBuilder summary = new StringBuilder();
    TerminalWriter.PLAIN.writeSummary(new PreflightView(checks).document(), summary);

    assertThat(
            summary
                .toString()
                .lines()
                .filter(line -> line.startsWith("UNKNOWN") || line.startsWith("PASS")))
        .singleElement(InstanceOfAssertFactories.STRING)
        .contains("m1, m2, m3");
  }

  private static Check slow(Topic topic, int member, double p99Ms) {
    String found =
        "p99 about %d.00 ms over %d syncs since the member started %s ago"
            .formatted(Math.round(p99Ms), 1000 + member, member == 7 ? "90 s" : "3 min");
    return new Check(topic, "cp-" + member, Verdict.WARN, found, "p99 < 10 ms", "FAQ", p99Ms);
  }

  @Test
  void theSummaryHasOneWarningOfEachKindForSlowDisks() throws IOException {
    List<Check> checks = new ArrayList<>(List.of(PASSED));
    for (int i = 4; i <= 7; i++) {
      checks.add(slow(Topic.WAL_FSYNC, i, i == 5 ? 120 : 30 + i));
      checks.add(slow(Topic.BACKEND_COMMIT, i, 60 + i));
    }
    PreflightReport report = new PreflightReport(checks);
    StringBuilder summary = new StringBuilder();

    TerminalWriter.PLAIN.writeSummary(new PreflightView(report.checks()).document(), summary);

    assertThat(summary.toString().replaceAll("\\s+", " "))
        .contains(
            "8 WARN",
            "wal-fsync (cp-4, cp-5, cp-6, cp-7): worst on cp-5, p99 about 120.00 ms",
            "backend-commit (the same members): worst on cp-7, p99 about 67.00 ms")
        .containsOnlyOnce("cp-4");
    assertThat(text(report, OperatorFormat.TABLE).lines().filter(line -> line.startsWith("WARN")))
        .hasSize(8);
  }

  @Test
  void theSummaryKeepsWarningsApartIfMoreThanTheirFiguresDiffer() throws IOException {
    String found = "p50 60.00 ms, p99 70.00 ms for a minimal read";
    List<Check> checks =
        List.of(
            new Check(Topic.ROUND_TRIP, "m1", Verdict.WARN, found, "< 50 ms", "FAQ"),
            new Check(
                Topic.ROUND_TRIP, "m2", Verdict.WARN, found + "; slow DNS", "< 50 ms", "FAQ"));
    StringBuilder summary = new StringBuilder();

    TerminalWriter.PLAIN.writeSummary(new PreflightView(checks).document(), summary);

    assertThat(summary.toString()).contains("(m1)", "(m2)");
  }

  private static String text(PreflightReport report, OperatorFormat format) throws IOException {
    StringBuilder out = new StringBuilder();
    report.write(format, out);
    return out.toString();
  }

  private static String golden(String file) throws IOException {
    try (InputStream in = PreflightReportTest.class.getResourceAsStream(file)) {
      assertThat(in).as("golden file %s", file).isNotNull();
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
