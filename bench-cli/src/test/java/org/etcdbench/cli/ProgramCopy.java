package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** A copy of the built program, which tests start through its launcher. */
final class ProgramCopy {
  private final Path directory;
  private final Path home;

  /** Copies the build output without sources, so that the launcher does not rebuild. */
  ProgramCopy(Path directory, String name) throws IOException {
    this.directory = directory;
    home = directory.resolve(name);
    Path target = Files.createDirectories(home.resolve("bench-cli").resolve("target"));
    Path built = Repo.root().resolve("bench-cli").resolve("target");
    Files.copy(Repo.root().resolve("etcd-bench"), home.resolve("etcd-bench"));
    copy(built.resolve("bench-cli.jar"), target);
    for (Path library : Repo.list(built.resolve("lib"))) {
      copy(library, Files.createDirectories(target.resolve("lib")));
    }
    for (Path options : Repo.list(Repo.root().resolve("config/jvm"))) {
      copy(options, Files.createDirectories(home.resolve("config/jvm")));
    }
    for (Path profile : Repo.list(Repo.root().resolve("profiles"))) {
      copy(profile, Files.createDirectories(home.resolve("profiles")));
    }
  }

  private static void copy(Path file, Path directory) throws IOException {
    Files.copy(file, directory.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
  }

  Path home() {
    return home;
  }

  String launcher() {
    return home.resolve("etcd-bench").toString();
  }

  record Started(String out, String err) {}

  Started start(Map<String, String> environment) throws IOException, InterruptedException {
    return start(environment, launcher(), "--version");
  }

  Started start(Map<String, String> environment, String... command)
      throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_BENCH_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().putAll(environment);
    Process process = builder.start();
    assertThat(process.waitFor()).as(Files.readString(err)).isZero();
    return new Started(Files.readString(out), Files.readString(err));
  }

  Started start() throws IOException, InterruptedException {
    return start(Map.of());
  }
}
