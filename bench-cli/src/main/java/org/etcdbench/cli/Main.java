package org.etcdbench.cli;

import java.nio.file.Path;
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

/** Where the program starts. */
public final class Main {
  /**
   * gRPC logs each name that it cannot resolve, with a stack trace; the command says it itself.
   * Held here, as the runtime forgets a logger that nobody holds, and its level.
   */
  private static final Logger GRPC = Logger.getLogger("io.grpc");

  private Main() {}

  /** Runs a command and ends with its exit code. */
  public static void main(String[] args) {
    shortenStart();
    // by default, Java does not send the credentials in https_proxy to the proxy
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    StandardStreams streams = StandardStreams.ofProcess(args);
    // libraries print there
    System.setErr(streams.errStream());
    GRPC.setLevel(Level.SEVERE);
    Path home = Path.of(System.getProperty("etcdbench.home", "."));
    Leftovers leftovers = new Leftovers();
    Interruption interruption =
        Interruption.ofThisThread(leftovers, streams.err(), Interruption.LIMIT);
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
              Screen.of(System.getenv(), streams));
      code = streams.end(new Cli(surroundings, streams).run(interruption::requireCleanup, args));
    } finally {
      // also when it ends with an Error: the process must not wait for a command that is no more
      interruption.over(code);
    }
    System.exit(code);
  }

  /** Spares libraries what they would load for nothing, unless the user says otherwise. */
  private static void shortenStart() {
    System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
    System.getProperties().putIfAbsent("picocli.disable.closures", "true");
    System.getProperties().putIfAbsent("picocli.converters.excludes", "java.sql.*");
  }
}
