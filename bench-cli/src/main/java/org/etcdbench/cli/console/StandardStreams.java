package org.etcdbench.cli.console;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.access.Secrets;

/**
 * stdout and stderr of a command, through which all goes that it prints. No secret gets there, nor
 * anything that would play with a terminal; and what could not be written is not lost without a
 * word.
 */
public final class StandardStreams {
  private final WatchedOutput watchedOut;
  private final WatchedOutput watchedErr;
  private final PrintWriter out;
  private final PrintWriter help;
  private final PrintStream errStream;
  private final PrintWriter err;
  private final PrintWriter styledOut;
  private final PrintWriter styledErr;

  /**
   * Before these two, which are no pipes.
   *
   * @param arguments of the command; what they have of secrets is not repeated
   */
  public StandardStreams(OutputStream out, OutputStream err, String... arguments) {
    this(new WatchedOutput(out, () -> false), new WatchedOutput(err, () -> false), arguments);
  }

  private StandardStreams(WatchedOutput out, WatchedOutput err, String... arguments) {
    Secrets secrets = Secrets.in(List.of(arguments));
    this.watchedOut = out;
    this.watchedErr = err;
    // files are printed there too, whose text must stay as it is
    this.out = writer(new PrintableOutput(watchedOut, secrets::hiddenIfKnown));
    this.help = writer(watchedOut);
    OutputStream printable = new PrintableOutput(watchedErr, secrets::hidden);
    this.errStream = new PrintStream(printable, true, StandardCharsets.UTF_8);
    this.err = writer(printable);
    this.styledOut = writer(PrintableOutput.styled(watchedOut, secrets::hiddenIfKnown));
    this.styledErr = writer(PrintableOutput.styled(watchedErr, secrets::hidden));
  }

  private static PrintWriter writer(OutputStream stream) {
    return new PrintWriter(stream, true, StandardCharsets.UTF_8);
  }

  /** Those of this process. */
  public static StandardStreams ofProcess(String... arguments) {
    return new StandardStreams(
        new WatchedOutput(new FileOutputStream(FileDescriptor.out), () -> isPipe(1)),
        new WatchedOutput(new FileOutputStream(FileDescriptor.err), () -> isPipe(2)),
        arguments);
  }

  /** Where the kernel does not tell it is none. */
  private static boolean isPipe(int descriptor) {
    try {
      String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
      return target.startsWith("pipe:") || target.startsWith("socket:");
    } catch (IOException e) {
      return false;
    }
  }

  /** For the answer. */
  public PrintWriter out() {
    return out;
  }

  /** For help, which is our own text alone, and may be coloured. */
  public PrintWriter help() {
    return help;
  }

  /** For progress and warnings. */
  public PrintWriter err() {
    return err;
  }

  /** stdout for text that is coloured. */
  PrintWriter styledOut() {
    return styledOut;
  }

  /** stderr for a line that rewrites itself. */
  PrintWriter styledErr() {
    return styledErr;
  }

  /** The same for libraries, which take {@code System.err}. */
  public PrintStream errStream() {
    return errStream;
  }

  /**
   * Writes what is left, and says what could not be written.
   *
   * @param code the command's exit code
   * @return the same, or that of a failure if all was well but for that
   */
  public int end(int code) {
    out.flush();
    help.flush();
    styledOut.flush();
    watchedOut.lost().ifPresent(why -> err.println("cannot write to stdout: " + why));
    err.flush();
    boolean written = watchedOut.lost().isEmpty() && watchedErr.lost().isEmpty();
    return written || code != ExitCode.OK ? code : ExitCode.FAILED;
  }
}
