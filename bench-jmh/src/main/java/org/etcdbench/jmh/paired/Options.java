package org.etcdbench.jmh.paired;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.etcdbench.core.scenario.DriverKind;

/** The command-line options of the paired benchmark. */
final class Options {
  static final String USAGE =
      """
      Measures our drivers and other clients in turn against the leader of 3 local members.

        --etcd-version V    version of etcd, or its beginning; default: any
        --rounds N          default 3; each has a fresh cluster, and the clients take turns
        --within PERCENT    a cell is done from 12 rounds on, when the 95% intervals of its requests/s
                            and client CPU against h2load reach no further; --rounds is then the most
        --control true      h2load against itself, in place of our drivers: what the method makes up
        --warmup SECONDS    of each measurement, default 2; may be a fraction
        --measure SECONDS   of each measurement, default 4
        --drivers A,B       our drivers; default: all that have a network
        --cells A,B         of put|linearizable|serializable:CONNS/CLIENTS; default: all nine
        --tls true          members speak TLS, and ask for no client certificate
        --h2load PATH       default: the one on the PATH, if there is one
        --go PATH           etcd's own benchmark tool; default: none
        --markdown FILE     writes the table there too
      """;

  private static final int MAX_ROUNDS = 200;
  private static final int MAX_SECONDS = 60;

  String etcdVersion = "";
  int rounds = 3;
  boolean tls;
  boolean control;
  OptionalInt withinPct = OptionalInt.empty();
  private Duration warmup = Duration.ofSeconds(2);
  private Duration measured = Duration.ofSeconds(4);
  List<DriverKind> drivers =
      DriverKind.ours().stream().filter(kind -> kind != DriverKind.LOOPBACK).toList();
  List<Cell> cells = Cell.ALL;
  Optional<Path> h2load = Optional.empty();
  Optional<Path> go = Optional.empty();
  Optional<Path> markdown = Optional.empty();

  private Options() {}

  /**
   * Parses the arguments.
   *
   * @param searchPath the value of PATH
   * @throws IllegalArgumentException if an argument is invalid
   */
  static Options parse(List<String> args, String searchPath) {
    Options options = new Options();
    options.h2load = find("h2load", searchPath);
    for (Iterator<String> words = args.iterator(); words.hasNext(); ) {
      String name = words.next();
      if (!words.hasNext()) {
        throw new IllegalArgumentException(name + " needs a value, or is none of the options");
      }
      options.set(name, words.next());
    }
    if (options.h2load.isEmpty() && (options.control || options.withinPct.isPresent())) {
      throw new IllegalArgumentException(
          "--within and --control need h2load: put it on the PATH, or name it with --h2load");
    }
    if (options.control) {
      options.drivers = List.of();
    }
    return options;
  }

  private void set(String name, String value) {
    switch (name) {
      case "--etcd-version" -> etcdVersion = value;
      case "--tls" -> tls = flag(name, value);
      case "--rounds" -> rounds = number(name, value, MAX_ROUNDS);
      case "--warmup" -> warmup = seconds(name, value);
      case "--measure" -> measured = seconds(name, value);
      case "--within" -> withinPct = OptionalInt.of(number(name, value, 100));
      case "--control" -> control = flag(name, value);
      case "--drivers" -> drivers = list(value).stream().map(DriverKind::parse).toList();
      case "--cells" -> cells = list(value).stream().map(Cell::parse).toList();
      case "--h2load" -> h2load = Optional.of(program(name, value));
      case "--go" -> go = Optional.of(program(name, value));
      case "--markdown" -> markdown = Optional.of(Path.of(value));
      default -> throw new IllegalArgumentException("there is no option " + name);
    }
  }

  private static List<String> list(String value) {
    return List.of(value.split(",", -1));
  }

  private static int number(String name, String value, int most) {
    int number = value.matches("\\d{1,9}") ? Integer.parseInt(value) : 0;
    if (number < 1 || number > most) {
      throw new IllegalArgumentException(name + " must be 1.." + most + ", got: " + value);
    }
    return number;
  }

  private static boolean flag(String name, String value) {
    if (!value.matches("(?i)true|false")) {
      throw new IllegalArgumentException(name + " must be true or false, got: " + value);
    }
    return Boolean.parseBoolean(value);
  }

  private static Duration seconds(String name, String value) {
    double seconds = value.matches("\\d{1,9}(\\.\\d{1,3})?") ? Double.parseDouble(value) : 0;
    if (seconds < 0.1 || seconds > MAX_SECONDS) {
      throw new IllegalArgumentException(name + " must be 0.1.." + MAX_SECONDS + ", got: " + value);
    }
    return Duration.ofMillis(Math.round(seconds * 1000));
  }

  private static Path program(String name, String value) {
    Path path = Path.of(value);
    if (!Files.isExecutable(path)) {
      throw new IllegalArgumentException(name + " is no program: " + value);
    }
    return path;
  }

  private static Optional<Path> find(String program, String searchPath) {
    return Arrays.stream(searchPath.split(":", -1))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  Lengths lengths() {
    return new Lengths(warmup, measured);
  }

  /** Describes the benchmark's environment and settings in one line. */
  String describe(String etcdOrigin) {
    return String.join(
        "; ",
        PairedRun.MEMBERS + " members of etcd (" + etcdOrigin + ") on loopback",
        Runtime.getRuntime().availableProcessors() + " CPUs",
        System.getProperty("java.vm.name") + " " + System.getProperty("java.vm.version"),
        "medians of "
            + (withinPct.isPresent() ? "up to " : "")
            + rounds
            + " rounds of "
            + measured.toMillis() / 1e3
            + " s after "
            + warmup.toMillis() / 1e3
            + " s of warm-up");
  }
}
