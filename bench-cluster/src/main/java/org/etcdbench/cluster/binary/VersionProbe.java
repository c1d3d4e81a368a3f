package org.etcdbench.cluster.binary;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs a binary to verify that it is etcd and to read its version. */
final class VersionProbe {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Pattern ANSWER = Pattern.compile("etcd Version: (\\S+)");

  /** etcd's build script may append a word, as in {@code 1a2b3c4-FAILPOINTS}. */
  private static final Pattern GIT_SHA = Pattern.compile("(?m)^Git SHA: ([0-9a-f]{4,64})\\b");

  private final Commands commands;

  VersionProbe(Commands commands) {
    this.commands = commands;
  }

  /**
   * Returns the full version of an etcd binary.
   *
   * @throws UnavailableException if the file is missing, not executable or not etcd; the reason is
   *     phrased to follow the path
   */
  EtcdVersion versionOf(Path executable) throws UnavailableException, InterruptedException {
    if (!Files.exists(executable)) {
      throw new UnavailableException("does not exist");
    }
    if (!Files.isRegularFile(executable)) {
      throw new UnavailableException("is not a file");
    }
    if (!Files.isExecutable(executable)) {
      throw new UnavailableException("is not executable");
    }
    Path file = executable.toAbsolutePath();
    String answer = ask(file).firstLine();
    Matcher matcher = ANSWER.matcher(answer);
    if (!matcher.matches()) {
      throw new UnavailableException("is not an etcd binary: --version printed '" + answer + "'");
    }
    return EtcdVersion.parse(matcher.group(1))
        .orElseThrow(
            () -> new UnavailableException("reports an invalid version: '" + answer + "'"));
  }

  /** Empty for a binary that was not built by etcd's script, or not from a Git checkout. */
  Optional<String> gitSha(Path executable) throws InterruptedException {
    try {
      return GIT_SHA
          .matcher(ask(executable).stdout())
          .results()
          .map(sha -> sha.group(1))
          .findFirst();
    } catch (UnavailableException e) {
      return Optional.empty();
    }
  }

  /** etcd parses all of its flags before it prints its version. */
  Optional<String> rejection(Path executable, List<String> args) throws InterruptedException {
    try {
      commands.run(
          LIMIT,
          Path.of("/"),
          Stream.concat(Stream.of(executable.toString(), "--version"), args.stream()).toList());
      return Optional.empty();
    } catch (UnavailableException e) {
      return Optional.of(e.reason());
    }
  }

  private Commands.Output ask(Path file) throws UnavailableException, InterruptedException {
    Path directory = Path.of("/");
    try {
      return commands.run(LIMIT, directory, List.of(file.toString(), "--version"));
    } catch (UnavailableException e) {
      throw new UnavailableException(
          "is not an etcd binary that runs on this machine: " + e.reason(), e);
    }
  }
}
