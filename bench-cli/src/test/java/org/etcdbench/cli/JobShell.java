package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.testing.ChildOutput;
import org.etcdbench.testing.JavaProcess;

/** Runs the scripts of a sample job in a directory, with a launcher that replays measurements. */
final class JobShell {
  static final Path SAMPLES = Repo.root().resolve("docs").resolve("nightly");

  /** Variables that the developer's own environment must not pass to a sample. */
  private static final List<String> CLEARED =
      List.of(
          "REFERENCE",
          "UNDER_TEST",
          "PROFILE",
          "RUN_OPTIONS",
          "GATE_OPTIONS",
          "MAIL_TO",
          "BUILD",
          "GO_VERSION",
          "FORCE_HOST_GO",
          "GOTOOLCHAIN");

  private final Path directory;
  private final Map<String, String> variables = new HashMap<>();

  JobShell(Path directory) {
    this.directory = directory;
    variables.put("HOME", directory.resolve("home").toString());
  }

  JobShell set(String name, String value) {
    variables.put(name, value);
    return this;
  }

  /** Runs a script as CI systems do, which stop it at the first failure. */
  int run(String script) throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("step.sh"), script);
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-e", file.toString()).directory(directory.toFile());
    shell.environment().keySet().removeAll(CLEARED);
    shell.environment().putAll(variables);
    return ChildOutput.run(shell);
  }

  /** Writes a shell script that can be executed, and returns its path. */
  String program(String name, String script) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file.toString();
  }

  /** Sets a launcher that logs each command to the file {@code calls}, and then runs the script. */
  JobShell launcher(String script) throws IOException {
    String log = "echo \"$*\" >>'" + directory.resolve("calls") + "'\n";
    return set("BENCH", program("installed", log + script));
  }

  /**
   * Sets a {@code BUILD} whose {@code bin/etcd} states its Go version. As in etcd, that is {@code
   * GOTOOLCHAIN}, the host's 1.99.0, {@code GO_VERSION} or {@code .go-version}, in this order. The
   * build fails with the version in {@code TOO_OLD}, and logs the others to the file {@code built}.
   */
  JobShell goBuild(String assignments) throws IOException {
    String build =
        """
        go=${GOTOOLCHAIN:-${FORCE_HOST_GO:+go1.99.0}}
        go=${go:-go${GO_VERSION:-$(cat .go-version)}}
        [ "$go" != "${TOO_OLD:-}" ] || exit 2
        echo "$go" >>'%s'
        mkdir -p bin
        { echo '#!/bin/sh'; echo "echo 'Go Version: $go'"; } >bin/etcd
        chmod +x bin/etcd"""
            .formatted(directory.resolve("built"));
    return set("BUILD", assignments + " '" + program("build", build) + "'");
  }

  /** The command that starts this build. */
  static String product() {
    List<String> command = JavaProcess.command(Main.class);
    command.add(1, "-Detcdbench.home=" + Repo.root());
    return "exec '%s' \"$@\"".formatted(String.join("' '", command));
  }

  /** A script for {@code run} that copies {@link #measured} to {@code --out}, and then exits. */
  String replay(int code) {
    return """
        if [ "$1" = run ]; then
          while [ "$1" != --out ]; do shift; done
          mkdir -p "$2" && rm -f "$2/latest" && cp -RP '%s/.' "$2" && exit %s
        fi
        """
        .formatted(measured(), code);
  }

  /** The directory for the results that {@code run} pretends to measure. */
  Path measured() {
    return directory.resolve("measured");
  }

  List<String> calls() throws IOException {
    return Files.readAllLines(directory.resolve("calls"));
  }

  String read(String file) throws IOException {
    return Files.readString(directory.resolve(file));
  }
}
