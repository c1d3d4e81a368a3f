package org.etcdbench.cli;

import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.etcdbench.cli.console.Confirmation;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Leftovers;
import org.etcdbench.cli.console.PasswordPrompt;
import org.etcdbench.cli.console.Screen;
import org.etcdbench.cli.console.StandardStreams;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.HeapReserve;

/** The entry point of the command line. */
public final class Main {
  /**
   * Silenced because gRPC logs a stack trace for each DNS failure, which commands already report.
   * The strong reference keeps the logger and its level from being garbage collected.
   */
  private static final Logger GRPC = Logger.getLogger("io.grpc");

  private Main() {}

  /** Runs a command and exits with its exit code. */
  public static void main(String[] args) {
    speedUpStartup();
    Preloading.start(args);
    // by default, Java does not send the credentials in https_proxy to the proxy
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    StandardStreams streams = StandardStreams.ofProcess(args);
    // sanitize the output of libraries too
    System.setErr(streams.errStream());
    silenceGrpc();
    Thread.setDefaultUncaughtExceptionHandler(Main::uncaught);
    Path home = Path.of(System.getProperty("etcdbench.home", "."));
    Leftovers leftovers = new Leftovers();
    Screen screen = Screen.of(System.getenv(), streams);
    Interruption interruption =
        Interruption.ofThisThread(
            leftovers, streams, Optional.ofNullable(screen.display()), Interruption.LIMIT);
    int code = ExitCode.BUG;
    try {
      Surroundings surroundings =
          new Surroundings(
              System.getenv(),
              home,
              Time.SYSTEM,
              PasswordPrompt::atTerminal,
              leftovers,
              Confirmation::atTerminal,
              screen);
      code = new Cli(surroundings, streams).run(interruption::requireCleanup, args);
    } finally {
      // also after an Error, so that the shutdown hook does not wait for a dead command
      interruption.finished(code);
    }
    code = streams.end(code);
    interruption.exiting();
    System.exit(code);
  }

  /** A load that runs out of memory says so once, instead of once for each of its threads. */
  private static void uncaught(Thread thread, Throwable failure) {
    if (failure instanceof OutOfMemoryError) {
      HeapReserve.giveUp();
    } else {
      System.err.print("Exception in thread \"" + thread.getName() + "\" ");
      failure.printStackTrace(System.err);
    }
  }

  static void silenceGrpc() {
    GRPC.setLevel(Level.SEVERE);
  }

  /** Disables unused library features to speed up startup, unless the user configured them. */
  private static void speedUpStartup() {
    System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
    System.getProperties().putIfAbsent("picocli.disable.closures", "true");
    System.getProperties().putIfAbsent("picocli.converters.excludes", "java.sql.*");
  }
}
