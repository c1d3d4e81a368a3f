package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.summary.Standing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how commands of etcd's {@code benchmark} are interpreted and paired with output. */
class BenchmarkCommandsTest {
  private static final String READS = "bench with linearizable range\n";

  /** 10,000 requests at 1,000 per second. */
  private static final String SUMMARY =
      """

      Summary:
        Total:\t10.0000 secs.
        Slowest:\t0.0100 secs.
        Fastest:\t0.0005 secs.
        Average:\t0.0010 secs.
        Stddev:\t0.0001 secs.
        Requests/sec:\t1000.0000

      """;

  private static ImportedFile read(String text, String... settings) throws ImportException {
    return Fixtures.read(
        "f",
        text,
        Stream.concat(Stream.of("members=3"), Stream.of(settings)).toArray(String[]::new));
  }

  private static String keys(ScenarioResult row, ScenarioKey... keys) {
    return Stream.of(keys).flatMap(key -> row.key(key).stream()).collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "range a --conns=1|range",
        "range a --limit=5 # one key|range",
        "range a --count-only|range count only",
        "range a b --limit 200|list 200",
        "range a b --count-only=false|list no limit",
        "range --prefix a --count-only|count",
        "range --prefix --keys-only --limit=7|keys 7",
        "range a b --paginate|list-all 10000",
        "range a b --paginate --keys-only|list-all 10000 keys only",
        "range a b --stream --limit=$N|list streamed",
        "txn-put --txn-ops=16|txn 8 16 puts per transaction",
        "txn-put|txn 8 1 put per transaction",
        "put --prefix /app/ --key-size=10|put 15",
        "put --rate=1000|put 8 1000",
        "put --compact-interval=5s|put 8 compaction every 5s to the last 1000 revisions"
      })
  void eachFlagThatChangesTheLoadIsInTheRow(String command, String expected)
      throws ImportException {
    ScenarioResult row =
        read("$ benchmark " + command + "\n" + (command.startsWith("range") ? READS : "") + SUMMARY)
            .rows()
            .get(0);

    assertThat(
            keys(
                row,
                ScenarioKey.OPERATION,
                ScenarioKey.LIMIT,
                ScenarioKey.KEY_SIZE,
                ScenarioKey.RATE,
                ScenarioKey.VARIANT))
        .isEqualTo(expected);
  }

  @Test
  void bothHalvesOfAMixedLoadHaveItsSettingsAndCountAsMeasured() throws ImportException {
    ImportedFile file =
        read(
            "benchmark --conns=4 txn-mixed --total=20000 --val-size=512 --rw-ratio=1.0\n"
                + READS
                + "Total Read Ops: 10000\nDetails:"
                + SUMMARY
                + "Total Write Ops: 10000\nDetails:"
                + SUMMARY);

    assertThat(file.rows())
        .map(
            row ->
                keys(
                    row,
                    ScenarioKey.OPERATION,
                    ScenarioKey.LIMIT,
                    ScenarioKey.CONNS,
                    ScenarioKey.VALUE_SIZE,
                    ScenarioKey.MIX))
        .containsExactly(
            "list 1000 4 512 txn-mixed, rw-ratio 1.0, limit 1000",
            "put 4 512 txn-mixed, rw-ratio 1.0, limit 1000");
    BenchResult result =
        ImportedResult.of(
            "id", Instant.EPOCH, "1", List.of(file), List.of(), GivenKeys.parse(List.of()));
    assertThat(org.etcdbench.report.summary.Summary.of(result).standing().badge())
        .isEqualTo(Standing.Badge.PRELIMINARY);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "put --zipf=1|--zipf is not a flag",
        "put --limit=1|--limit is not a flag",
        "stm --keys=5|benchmark stm cannot",
        "mvcc put --txn --total=10000|benchmark mvcc cannot"
      })
  void otherFlagsAndSubcommandsAreRefusedByName(String command, String why) {
    assertThatThrownBy(() -> read("benchmark " + command + "\n" + SUMMARY))
        .hasMessageStartingWith("f, line 1: " + why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "put --total=400000|--total=400000, but the output has about 10000",
        "put --rate=100|--rate=100, but the output has 1000",
        "txn-mixed --conns=1|prints different output"
      })
  void aCommandThatContradictsTheOutputIsNotUsed(String command, String why)
      throws ImportException {
    String text = "benchmark " + command + " --val-size=2048\n" + SUMMARY;

    assertThatThrownBy(() -> read(text)).hasMessageContaining(why);
    assertThat(read(text, "operation=put").rows().get(0).key(ScenarioKey.VALUE_SIZE)).isEmpty();
    assertThat(read(text, "operation=put").warnings()).anyMatch(warning -> warning.contains(why));
  }

  @Test
  void theCommandThatFitsIsFoundBehindAPreloadAndInASentence() throws ImportException {
    String text =
        "We ran `benchmark put --val-size=64`, after this:\nbenchmark put --total=99 --val-size=2048\n"
            + SUMMARY;

    assertThat(read(text).rows().get(0).key(ScenarioKey.VALUE_SIZE)).contains("64");
  }

  @Test
  void thePasswordOfACommandIsNotKeptInTheResult() throws ImportException {
    ImportedFile file = read("benchmark --user=root:hunter2 put\n" + SUMMARY);

    BenchResult result =
        ImportedResult.of(
            "id", Instant.EPOCH, "1", List.of(file), List.of(), GivenKeys.parse(List.of()));

    assertThat(result.toString()).doesNotContain("hunter2");
  }

  @Test
  void commandsThatAllPrecedeTheirOutputsAreRefused() {
    assertThatThrownBy(
            () ->
                read(
                    "benchmark put --val-size=1\nbenchmark put --val-size=2\n" + SUMMARY + SUMMARY))
        .hasMessageContaining("put each command directly before its output");
  }

  @Test
  void readsWithoutACommandAreOfOneKeyUnlessTheUserKnowsBetter() throws ImportException {
    assertThat(read(READS + SUMMARY).warnings())
        .anyMatch(warning -> warning.contains("-p operation=list"));
    assertThat(read(READS + SUMMARY, "operation=count").rows().get(0).key(ScenarioKey.OPERATION))
        .contains("count");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 300})
  void outputThatContinuesTheLineOfARedirectedProgressBarIsRead(int frames) throws ImportException {
    String bar =
        "0 / 20000 [______] 0.00% ? p/s" + "20000 / 20000 [----->] 100.00% 812 p/s".repeat(frames);

    ImportedFile mixed =
        read(
            "$ benchmark txn-mixed --total=20000 --limit=10\n"
                + READS
                + bar
                + "Total Read Ops: 10000\nDetails:"
                + SUMMARY
                + "Total Write Ops: 10000\nDetails:"
                + SUMMARY);
    ImportedFile watched =
        read(
            "$ benchmark watch-get --watchers=5\n" + bar + "Get during watch summary:\n" + SUMMARY);

    assertThat(mixed.rows())
        .extracting(row -> keys(row, ScenarioKey.OPERATION, ScenarioKey.LIMIT))
        .containsExactly("list 10", "put");
    assertThat(mixed.warnings()).allMatch(warning -> warning.contains("no histogram"));
    assertThat(keys(watched.rows().get(0), ScenarioKey.VARIANT))
        .startsWith("watch-get, watchers 5");
  }

  @Test
  void theWholeOutputOfWatchLatencyGivesItsPutsAndAWarning() throws ImportException {
    ImportedFile file =
        read(
            "$ benchmark watch-latency --streams=2\nPut summary:\n"
                + SUMMARY
                + "Watch events summary:\n"
                + SUMMARY);

    assertThat(file.rows())
        .extracting(row -> keys(row, ScenarioKey.OPERATION))
        .containsExactly("put");
    assertThat(file.warnings()).anyMatch(warning -> warning.contains("skipped the watch events"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"watch", "stm", "mvcc put --total=10000"})
  void anOutputWithoutRequestsIsSkippedWithOneWarning(String command) throws ImportException {
    String skipped =
        command.equals("watch")
            ? "Watch creation summary:\n" + SUMMARY + "Watch events received summary:\n" + SUMMARY
            : SUMMARY;
    ImportedFile file =
        read(
            String.join(
                "\n",
                "$ benchmark put --clients=10\n" + SUMMARY,
                "$ benchmark " + command + "\n" + skipped,
                "$ benchmark range a --clients=20\n" + SUMMARY));

    assertThat(file.rows())
        .extracting(row -> keys(row, ScenarioKey.OPERATION, ScenarioKey.CLIENTS))
        .containsExactly("put 10", "range 20");
    assertThat(file.warnings())
        .filteredOn(warning -> warning.contains("skipped"))
        .singleElement()
        .asString()
        .contains("benchmark " + command.replaceFirst(" .*", ""));
  }
}
