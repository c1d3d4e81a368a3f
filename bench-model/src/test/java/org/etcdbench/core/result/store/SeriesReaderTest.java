package org.etcdbench.core.result.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.SeriesPoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesReaderTest {
  private static final String HEADER = "time,scenario,run,source,ok_per_sec";
  private static final String LINE = "2026-01-31T12:00:01Z,a,1,load,10";
  private static final Instant AT = Instant.parse("2026-01-31T12:00:01.5Z");
  private static final SeriesPoint LOAD =
      new SeriesPoint(
          AT,
          SeriesPoint.LOAD,
          Map.of(SeriesColumn.OK_PER_SEC, 1234.5, SeriesColumn.FAILED_PER_SEC, 0.0));
  private static final SeriesPoint MEMBER =
      new SeriesPoint(
          AT.plusMillis(7),
          SeriesPoint.member("m1"),
          Map.of(SeriesColumn.LEADER, 1.0, SeriesColumn.DB_BYTES, 8_589_934_591.0));
  private static final List<SeriesEntry> ENTRIES =
      List.of(
          new SeriesEntry("a", 1, LOAD),
          new SeriesEntry("a", 1, MEMBER),
          new SeriesEntry("b", 2, LOAD));

  @TempDir Path root;

  @Test
  void readsWhatWasWrittenAlsoWhileItIsBeingWritten() throws IOException {
    try (ResultStore store = ResultStore.create(root, StoreSamples.STARTED_AT, "quick")) {
      assertThat(StoreSamples.loadSeries(store.directory())).isEmpty();
      store.appendSeries("a", 1, List.of(LOAD, MEMBER));
      store.appendSeries("b", 2, List.of(LOAD));
      assertThat(StoreSamples.loadSeries(store.directory())).isEqualTo(ENTRIES);

      store.finish(StoreSamples.result(store.id(), Status.COMPLETE, List.of()));

      assertThat(StoreSamples.loadSeries(store.directory())).isEqualTo(ENTRIES);
      assertThat(StoreSamples.loadSeries(store.directory().resolve(ResultStore.RUN_JSON)))
          .isEqualTo(ENTRIES);
    }
  }

  @Test
  void leavesOutALineThatHasNoEndYet() throws IOException {
    Path partial = root.resolve("timeseries.csv.partial");
    Files.writeString(
        partial,
        """
        time,scenario,run,source,ok_per_sec
        2026-01-31T12:00:01Z,a,1,load,10
        2026-01-31T12:00:02Z,a,1,load,1""");

    assertThat(StoreSamples.loadSeries(root))
        .extracting(entry -> entry.point().value(SeriesColumn.OK_PER_SEC).orElseThrow())
        .containsExactly(10.0);

    Files.writeString(partial, "time,scen");
    assertThat(StoreSamples.loadSeries(root)).isEmpty();
  }

  @Test
  void findsColumnsByTheirNames() throws IOException {
    Files.writeString(
        root.resolve("timeseries.csv"),
        """
        source,run,time,scenario,of_tomorrow,p99_ms
        load,3,2026-01-31T12:00:01Z,a,x,2.5
        load,3,2026-01-31T12:00:02Z,a,x,
        """);

    assertThat(StoreSamples.loadSeries(root))
        .containsExactly(
            new SeriesEntry(
                "a",
                3,
                new SeriesPoint(
                    Instant.parse("2026-01-31T12:00:01Z"),
                    SeriesPoint.LOAD,
                    Map.of(SeriesColumn.P99_MS, 2.5))),
            new SeriesEntry(
                "a",
                3,
                new SeriesPoint(
                    Instant.parse("2026-01-31T12:00:02Z"), SeriesPoint.LOAD, Map.of())));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2026-01-31T12:00:01Z,a,1,load      | line 3: expected 5 cells, got: 4",
        "2026-01-31T12:00:01Z,a,1,\"load,1   | line 3: a quote is misplaced or not closed",
        "2026-01-31T12:00:01Z,a,1,load,many | line 3: ok_per_sec must be a number, got: many",
        "2026-01-31T12:00:01Z,a,1,load,NaN  | line 3: ok_per_sec must be finite, got: NaN",
        "2026-01-31T12:00:01Z,a,0,load,1    | line 3: run must be >= 1, got: 0",
        "2026-01-31T12:00:01Z,a,?,load,1    | line 3: For input string: \"?\"",
        "yesterday,a,1,load,1               | line 3: Text 'yesterday' could not be parsed at index 0"
      })
  void namesTheLineThatItCannotRead(String line, String message) throws IOException {
    Path file = root.resolve("timeseries.csv");
    Files.writeString(
        file,
        "time,scenario,run,source,ok_per_sec\n2026-01-31T12:00:00Z,a,1,load,1\n" + line + "\n");

    assertThatThrownBy(() -> StoreSamples.loadSeries(root))
        .isInstanceOf(ResultFormatException.class)
        .hasMessage(file + ": " + message);
  }

  @Test
  void rejectsAMalformedFile() throws IOException {
    Path file = root.resolve("timeseries.csv");
    Files.writeString(file, "hello\nworld\n");

    assertThatThrownBy(() -> StoreSamples.loadSeries(root))
        .isInstanceOf(ResultFormatException.class)
        .hasMessage(file + ": line 1: the header has no column 'time'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsAFileThatAWindowsEditorSaved(String charset) throws IOException {
    Files.writeString(
        root.resolve("timeseries.csv"),
        "\uFEFF" + HEADER + "\r\n" + LINE + "\r\n\r\n,,,,\r\n" + LINE,
        Charset.forName(charset));

    assertThat(StoreSamples.loadSeries(root))
        .extracting(entry -> entry.point().value(SeriesColumn.OK_PER_SEC).orElseThrow())
        .containsExactly(10.0, 10.0);
  }

  @Test
  void namesTheCauseIfTheSeparatorOrTheEncodingIsAnother() throws IOException {
    Path file = root.resolve("timeseries.csv");
    Files.writeString(file, HEADER.replace(',', ';') + "\n");
    assertThatThrownBy(() -> StoreSamples.loadSeries(root))
        .hasMessageEndingWith("separate the names with commas only");

    Files.writeString(
        file, HEADER + "\n" + LINE.replace("load", "member:é") + "\n", StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> StoreSamples.loadSeries(root))
        .hasMessageEndingWith("line 2: a character is in another encoding; save the file as UTF-8");
  }

  @Test
  void leavesOutALineThatAKillCutWithinACharacter() throws IOException {
    byte[] text =
        (HEADER + "\n" + LINE + "\n2026-01-31T12:00:02Z,a,1,member:é")
            .getBytes(StandardCharsets.UTF_8);
    Files.write(root.resolve("timeseries.csv.partial"), Arrays.copyOf(text, text.length - 1));

    assertThat(StoreSamples.loadSeries(root)).hasSize(1);
  }

  @Test
  void passesOnEntriesBeforeItHasReadTheRest() throws IOException {
    Files.writeString(root.resolve("timeseries.csv"), HEADER + "\n" + LINE + "\nmalformed\n");
    List<SeriesEntry> passed = new ArrayList<>();

    assertThatThrownBy(() -> ResultStore.readSeries(root, passed::add))
        .hasMessageContaining("line 3");
    assertThat(passed).hasSize(1);
  }

  @Test
  void stopsAtATornLineIfTheRunReplacesItsLinesMeanwhile() throws IOException {
    Path partial = root.resolve("timeseries.csv.partial");
    int lines = 10_000;
    Files.writeString(partial, HEADER + "\n" + (LINE + "\n").repeat(lines));
    List<SeriesEntry> passed = new ArrayList<>();

    SeriesReader.read(
        root.resolve("timeseries.csv"),
        entry -> {
          if (passed.isEmpty()) {
            Files.writeString(partial, HEADER + "\n" + (LINE + "0\n").repeat(lines));
          }
          passed.add(entry);
        });

    assertThat(passed).hasSizeBetween(1, lines - 1);
  }

  @Test
  void readsOnAnInterruptedThread() throws IOException {
    Files.writeString(root.resolve("timeseries.csv"), HEADER + "\n" + LINE + "\n");
    Thread.currentThread().interrupt();
    try {
      assertThat(StoreSamples.loadSeries(root)).hasSize(1);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }
}
