package org.etcdbench.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Tone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what remains on the screen, through the streams that {@code Main} builds. */
class LiveDisplayTest {
  private static final String SUBJECT = "a long second line " + "x".repeat(50);
  private static final String MOVES = "m1\u001b[5A\r\u001b[K\u001b[2J\n\u009b1A\b\u001b[8m";

  private final AtomicInteger second = new AtomicInteger();

  private static LiveDisplay display(TestTerminal terminal) {
    return Objects.requireNonNull(terminal.screen().display());
  }

  private static Optional<Document> answer(String... lines) {
    return Optional.of(
        Document.of("", List.of(Block.Answer.of(Tone.WARN, "SO FAR", List.of(lines), ""))));
  }

  private LiveDisplay show(TestTerminal terminal) {
    LiveDisplay display = display(terminal);
    display.show(() -> List.of("second " + second.get(), SUBJECT));
    display.answer(answer("first", "second", "third"));
    return display;
  }

  private void pass(int seconds, TestTerminal terminal) {
    for (int i = 0; i < seconds; i++) {
      second.incrementAndGet();
      terminal.tick();
    }
  }

  @Test
  void showsTheAnswerAboveTheProgressAndReplacesBoth() {
    TestTerminal terminal = new TestTerminal(80, 24);

    show(terminal).answer(answer("better"));
    pass(3, terminal);

    assertThat(terminal.rows())
        .containsExactly("", "SO FAR        better", "", "second 3", SUBJECT);
  }

  @ParameterizedTest
  @CsvSource({"80, 24, 0", "80, 24, 30", "120, 50, 3", "80, 12, 11", "40, 5, 9", "20, 2, 1"})
  void leavesOnlyTheOtherOutputInAnyWindow(int columns, int rows, int linesBefore) {
    TestTerminal terminal = new TestTerminal(columns, rows);
    List<String> before = IntStream.range(0, linesBefore).mapToObj(i -> "line " + i).toList();
    before.forEach(terminal.streams().err()::println);

    LiveDisplay display = show(terminal);
    pass(40, terminal);
    assertThat(terminal.rows()).containsOnlyOnce("second 40");
    display.erase();
    terminal.streams().out().println("summary");

    assertThat(terminal.rows().subList(0, linesBefore)).isEqualTo(before);
    assertThat(terminal.rows().subList(linesBefore, terminal.rows().size()))
        .containsExactly("summary");
    assertThat(terminal.isTicking()).isFalse();
  }

  @Test
  void shortensALongAnswerSoThatAllProgressFitsTwelveLines() {
    TestTerminal terminal = new TestTerminal(80, 12);
    display(terminal).show(() -> List.of("clock", "subject", "note"));

    display(terminal)
        .answer(answer(IntStream.range(0, 30).mapToObj(i -> "fact " + i).toArray(String[]::new)));

    assertThat(terminal.rows()).hasSize(12).endsWith("", "clock", "subject", "note");
    assertThat(terminal.rows().get(7)).endsWith("fact 6 \u2026");
  }

  @Test
  void keepsOutputOfEveryStreamAboveTheDisplay() {
    TestTerminal terminal = new TestTerminal(80, 12);
    StandardStreams streams = terminal.streams();
    LiveDisplay display = show(terminal);

    streams.err().println("# WARNING: one");
    pass(1, terminal);
    streams.errStream().println("from a library");
    pass(1, terminal);
    streams.out().println("a result");
    terminal.tick();

    assertThat(terminal.rows())
        .startsWith("# WARNING: one", "from a library", "a result", "", "SO FAR        first")
        .endsWith("second 2", SUBJECT);
    display.erase();
    assertThat(terminal.rows()).containsExactly("# WARNING: one", "from a library", "a result");
  }

  @Test
  void aStoppedTerminalBlocksNothingAndLosesOnlyProgress() {
    TestTerminal terminal = TestTerminal.stopped(80, 24);

    LiveDisplay display = show(terminal);
    pass(1000, terminal);
    terminal.streams().err().println("a warning");
    terminal.streams().out().println("a result");
    terminal.streams().err().println("a note");
    pass(1, terminal);
    terminal.resume();
    terminal.tick();
    terminal.resume();

    assertThat(terminal.rows()).contains("second 1001");
    assertThat(terminal.received()).doesNotContain("second 500");
    display.erase();
    terminal.resume();
    assertThat(terminal.rows()).containsExactly("a warning", "a result", "a note");
  }

  @Test
  void waitsForTheEndOfAnIncompleteLine() {
    TestTerminal terminal = new TestTerminal(80, 24);
    PrintWriter err = terminal.streams().err();
    show(terminal);

    err.print("one half");
    err.flush();
    pass(1, terminal);
    err.println(" and the other");
    pass(1, terminal);

    assertThat(terminal.rows()).startsWith("one half and the other").contains("second 2");
  }

  @ParameterizedTest
  @CsvSource({"30, 24, true", "30, 24, false", "80, 4, true", "120, 50, true", "65, 12, false"})
  void neitherLeavesNorErasesLinesAfterAResize(int columns, int rows, boolean rewraps) {
    TestTerminal terminal = new TestTerminal(80, 24);
    terminal.streams().err().println("before");
    LiveDisplay display = show(terminal);

    terminal.resize(columns, rows, rewraps);
    pass(5, terminal);
    assertThat(terminal.rows())
        .containsOnlyOnce("second 5")
        .allMatch(row -> row.length() < columns);
    display.erase();

    assertThat(terminal.rows()).containsExactly("before");
    assertThat(terminal.screen().currentWidth()).isEqualTo(Math.max(60, columns));
  }

  @Test
  void aResizeDoesNotChangeTheWidthOfRedirectedResults() {
    TestTerminal terminal = new TestTerminal(80, 24, Map.of(Screen.VARIABLE, "err 80"));
    show(terminal);

    terminal.resize(120, 24, true);
    terminal.tick();

    assertThat(terminal.screen().currentWidth()).isEqualTo(80);
  }

  @Test
  void untrustedTextMovesNoCursorAndSetsNoColor() {
    TestTerminal terminal = new TestTerminal(80, 24, Map.of("NO_COLOR", "1"));
    terminal.streams().err().println("before");
    LiveDisplay display = display(terminal);

    display.show(() -> List.of(MOVES));
    display.answer(answer(MOVES));
    String replaced = "m1?[5A??[K?[2J??1A??[8m";
    assertThat(terminal.rows())
        .containsExactly("before", "", "SO FAR        " + replaced, "", replaced);
    terminal.streams().err().println(MOVES);
    display.erase();

    assertThat(terminal.rows()).containsExactly("before", "m1?[5A??[K?[2J", "?1A??[8m");
    assertThat(terminal.received()).doesNotContain("\u001b[8m");
  }

  @Test
  void masksAPasswordBeforeShorteningItsLine() {
    TestTerminal terminal = new TestTerminal(20, 24, Map.of(), "--user", "root:topsecretword");

    display(terminal).show(() -> List.of("as root:topsecretword"));

    assertThat(terminal.received()).contains("as root:").doesNotContain("topsec");
  }

  @ParameterizedTest
  @CsvSource({"'', true", "1, false"})
  void usesColorUnlessNoColorIsSet(String noColor, boolean colored) {
    TestTerminal terminal = new TestTerminal(80, 24, Map.of("NO_COLOR", noColor));

    show(terminal);

    assertThat(terminal.rows()).contains("SO FAR        first");
    assertThat(terminal.received().contains("\u001b[33m")).isEqualTo(colored);
  }

  @Test
  void writesNothingWhileItsTextIsUnchanged() {
    TestTerminal terminal = new TestTerminal(80, 24);
    show(terminal);
    String received = terminal.received();

    terminal.tick();

    assertThat(terminal.received()).isEqualTo(received);
  }

  @Test
  void aBackgroundJobNeitherDrawsNorErases() {
    TestTerminal terminal = new TestTerminal(80, 24);
    LiveDisplay display = show(terminal);
    String received = terminal.received();

    terminal.moveToBackground();
    pass(2, terminal);
    display.erase();

    assertThat(terminal.received()).isEqualTo(received);
  }

  @Test
  void stopsItsClockAfterAnInterrupt() {
    TestTerminal terminal = new TestTerminal(80, 24);

    show(terminal).interrupted();
    pass(1, terminal);

    assertThat(terminal.rows())
        .contains("SO FAR        first")
        .noneMatch(row -> row.startsWith("second"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"TERM=dumb", Screen.VARIABLE + "=out 20", Screen.VARIABLE + "="})
  void withoutACapableTerminalStderrHasNoDisplayAndNoLayout(String variable) {
    String[] setting = variable.split("=", 2);
    TestTerminal terminal = new TestTerminal(20, 24, Map.of(setting[0], setting[1]));
    String line = "# a line that is longer than the window is wide";

    terminal.streams().err().println(line);

    assertThat(terminal.screen().display()).isNull();
    assertThat(terminal.received()).isEqualTo(line + "\n");
  }

  @Test
  void breaksLongMessagesBetweenWordsAndKeepsTheirCommandsOnOneLine() {
    TestTerminal terminal = new TestTerminal(30, 24);

    terminal
        .streams()
        .err()
        .println("# to remove the remaining keys, run: etcdctl del 'a quoted key' --prefix");

    assertThat(terminal.rows())
        .containsExactly(
            "# to remove the remaining", "  keys, run: etcdctl del", "  'a quoted key' --prefix");
    assertThat(terminal.received().lines()).hasSize(1);
  }

  @Test
  void readsTheCapabilitiesThatTheLauncherPasses() {
    StandardStreams streams = new TestTerminal(80, 24).streams();

    assertThat(Screen.of(Map.of(), streams)).isEqualTo(Screen.NONE);
    Screen both = Screen.of(Map.of(Screen.VARIABLE, "out err 132"), streams);
    assertThat(both.width()).isEqualTo(132);
    assertThat(both.coloured()).isNotNull();
    assertThat(both.live()).isNotNull();
    assertThat(Screen.of(Map.of(Screen.VARIABLE, "out err 0", "NO_COLOR", "1"), streams).coloured())
        .isNull();
    assertThat(Screen.of(Map.of(Screen.VARIABLE, " err"), streams).coloured()).isNull();
  }
}
