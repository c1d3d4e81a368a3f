package org.etcdbench.cli.console;

import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import org.etcdbench.core.access.SecretArguments;

/**
 * A command's stdout and stderr. Replaces terminal control characters, reports write failures, and
 * hides credentials in messages. Stdout carries documents, whose fields are redacted one by one.
 */
public final class StandardStreams {
  private final QueuedStreams queues;
  private final SecretArguments secrets;
  private final LiveArea area;
  private final PrintWriter out;
  private final PrintWriter help;
  private final PrintStream errStream;
  private final PrintWriter err;
  private final PrintWriter styledOut;
  private final PrintWriter styledErr;

  /** After a signal, both the command and the shutdown hook call {@link #end}. */
  private final AtomicBoolean ended = new AtomicBoolean();

  private volatile UnaryOperator<String> errLayout = UnaryOperator.identity();

  /**
   * Wraps two streams that are not pipes, and cannot block.
   *
   * @param arguments the command's arguments, whose secrets are hidden in messages
   */
  public StandardStreams(OutputStream out, OutputStream err, String... arguments) {
    this(
        QueuedStreams.direct(
            new WatchedOutput(out, () -> false), new WatchedOutput(err, () -> false)),
        arguments);
  }

  StandardStreams(QueuedStreams queues, String... arguments) {
    this.secrets = new SecretArguments(List.of(arguments));
    this.queues = queues;
    this.area = new LiveArea(queues.err());
    OutputStream stdout = area.erasedBefore(queues.out());
    OutputStream stderr = area.erasedBefore(queues.err());
    this.out = writer(new PrintableOutput(stdout, UnaryOperator.identity()));
    this.help = writer(stdout);
    OutputStream printable =
        new PrintableOutput(stderr, text -> errLayout.apply(secrets.hiddenIn(text)));
    this.errStream = new PrintStream(printable, true, StandardCharsets.UTF_8);
    this.err = writer(printable);
    this.styledOut = writer(PrintableOutput.styled(stdout, UnaryOperator.identity()));
    this.styledErr = writer(PrintableOutput.styled(stderr, secrets::hiddenIn));
  }

  private static PrintWriter writer(OutputStream stream) {
    return new PrintWriter(stream, true, StandardCharsets.UTF_8);
  }

  /** Wraps the stdout and stderr of this process. */
  public static StandardStreams ofProcess(String... arguments) {
    return new StandardStreams(QueuedStreams.PROCESS, arguments);
  }

  /** Returns stdout, for results. */
  public PrintWriter out() {
    return out;
  }

  /** Returns unfiltered stdout for help text, which is trusted and may be colored. */
  public PrintWriter help() {
    return help;
  }

  /** Returns stderr, for progress and warnings. */
  public PrintWriter err() {
    return err;
  }

  /** Returns stdout with color codes allowed. */
  PrintWriter styledOut() {
    return styledOut;
  }

  /** Returns stderr with in-place line updates allowed. */
  PrintWriter styledErr() {
    return styledErr;
  }

  /** Creates a display on stderr, which stays below all other output. */
  LiveDisplay display(Window window, Ticker ticker, LiveDisplay.Traits traits) {
    return new LiveDisplay(area, window, ticker, traits, secrets::hiddenIn);
  }

  /** From now on, breaks the long lines of stderr between words, for a terminal of this width. */
  void wrapErr(IntSupplier columns) {
    errLayout = text -> SoftWrap.at(columns.getAsInt(), text);
  }

  /** Returns stderr as a replacement for {@code System.err}. */
  public PrintStream errStream() {
    return errStream;
  }

  /**
   * Waits until all output is written, however long its reader takes, and reports a failed write.
   *
   * @return the exit code {@code code}, with success changed to failure if output was lost
   */
  public int end(int code) {
    out.flush();
    help.flush();
    styledOut.flush();
    queues.drainUninterruptibly();
    if (!ended.getAndSet(true)) {
      queues.out().lost().ifPresent(why -> err.println("cannot write to stdout: " + why));
    }
    err.flush();
    queues.drainUninterruptibly();
    boolean written = queues.out().lost().isEmpty() && queues.err().lost().isEmpty();
    return written || code != ExitCode.OK ? code : ExitCode.FAILED;
  }
}
