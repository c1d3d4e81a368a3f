package org.etcdbench.cli.console;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/**
 * A terminal behind the streams that {@code Main} builds. Its clock ticks only on request. The
 * script {@code .ci/terminal} checks the same display in a real terminal.
 */
public final class TestTerminal implements Window {
  private final TextScreen content;
  private final StandardStreams streams;
  private final Screen screen;
  private final CountDownLatch resumed;
  private final List<Runnable> ticking = new CopyOnWriteArrayList<>();
  private final List<String> writes = new CopyOnWriteArrayList<>();
  private final List<List<String>> history = new CopyOnWriteArrayList<>();
  private volatile boolean inForeground = true;

  public TestTerminal(int columns, int rows) {
    this(columns, rows, Map.of());
  }

  /** Creates a terminal for a command with these variables and arguments. */
  public TestTerminal(int columns, int rows, Map<String, String> variables, String... arguments) {
    this(columns, rows, variables, new CountDownLatch(0), arguments);
  }

  /** Creates a terminal that takes no output until {@link #resume}, as after Ctrl-S. */
  public static TestTerminal stopped(int columns, int rows) {
    return new TestTerminal(columns, rows, Map.of(), new CountDownLatch(1));
  }

  private TestTerminal(
      int columns,
      int rows,
      Map<String, String> variables,
      CountDownLatch resumed,
      String... arguments) {
    this.resumed = resumed;
    this.content = new TextScreen(columns, rows);
    OutputStream device =
        new OutputStream() {
          @Override
          public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int from, int length) {
            Uninterruptibles.awaitUninterruptibly(resumed);
            receive(new String(bytes, from, length, StandardCharsets.UTF_8));
          }
        };
    Map<String, String> environment = new HashMap<>(Map.of(Screen.VARIABLE, "out err " + columns));
    environment.putAll(variables);
    WatchedOutput watched = new WatchedOutput(device, () -> false);
    this.streams =
        new StandardStreams(
            resumed.getCount() == 0
                ? QueuedStreams.direct(watched, watched)
                : QueuedStreams.inBackground(watched, watched, true),
            arguments);
    this.screen = Screen.of(environment, streams, this, this::startTicking);
  }

  private synchronized void receive(String text) {
    writes.add(text);
    content.write(text);
    history.add(content.visible());
  }

  private Runnable startTicking(Runnable task) {
    ticking.add(task);
    return () -> ticking.remove(task);
  }

  public StandardStreams streams() {
    return streams;
  }

  public Screen screen() {
    return screen;
  }

  /** Lets a display redraw itself, as it does several times a second. */
  public void tick() {
    ticking.forEach(Runnable::run);
  }

  public boolean isTicking() {
    return !ticking.isEmpty();
  }

  /** Changes the size. Like tmux, it may wrap existing lines again; or it cuts them, like xterm. */
  public synchronized void resize(int columns, int rows, boolean rewraps) {
    content.resize(columns, rows, rewraps);
  }

  /** Takes output again, as after Ctrl-Q, and waits for all of it. */
  public void resume() {
    resumed.countDown();
    streams.end(ExitCode.OK);
  }

  public void moveToBackground() {
    inForeground = false;
  }

  /** All rows, with those that have scrolled out of the window. */
  public synchronized List<String> rows() {
    return content.all();
  }

  /** The window's rows after each write. */
  public List<List<String>> history() {
    return new ArrayList<>(history);
  }

  /** The received text, with its control sequences. */
  public String received() {
    return String.join("", writes);
  }

  @Override
  public synchronized Size size() {
    return content.size();
  }

  @Override
  public boolean inForeground() {
    return inForeground;
  }
}
