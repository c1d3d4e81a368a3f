package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.store.ResultStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that misplaced passwords never appear in output or results. */
class SecretsTest {
  private static final String SECRET = "hunter2";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--endpoints http://root:hunter2@127.0.0.1:1",
        "--endpoints https://root:hunter2@127.0.0.1:1",
        "--endpoints root:hunter2@127.0.0.1:1",
        "--endpoints http://hunter2@127.0.0.1:1",
        "--endpoints http://127.0.0.1:1,http://root:hunter2@127.0.0.1:2",
        "--endpoints http://root:a,hunter2@127.0.0.1:1",
        "--endpoints http://127.0.0.1:1?password=hunter2",
        "--endpoints http://127.0.0.1:1/?token=hunter2",
        "--password hunter2",
        "--password=hunter2",
        "--passwd hunter2",
        "--user root:hunter2",
        "--user=root:hunter2",
        "--user root hunter2",
        "--endpoints http://127.0.0.1:1 --user root:hunter2",
        "--endpoints http://127.0.0.1:1 --user root --password-file hunter2",
        "--endpoints http://127.0.0.1:1 -p access.user=root:hunter2",
        "-p access.user=root:hunter2",
        "-p access.password=hunter2",
        "-p access.password=a,hunter2",
        "-paccess.password=hunter2",
        "-p password=hunter2",
        "-p etcd.env.APP_TOKEN=hunter2",
        "-p etcd.env.HEADERS=api-key=hunter2",
        "-p etcd.flags.discovery-password=hunter2",
        "-p token=hunter2 -p clients=-1",
        "--metrics-urls http://root:hunter2@127.0.0.1:2381",
        "--metrics-urls m1=http://root:hunter2@127.0.0.1:2381",
        "--metrics-urls root:hunter2@127.0.0.1:2381",
        "--driver hunter2 --password hunter2"
      })
  void areNotRepeatedByRun(String arguments) {
    List<String> all = new ArrayList<>(List.of("run", "quick", "--out", directory.toString()));
    all.addAll(List.of(arguments.split(" ")));

    refusesSilently(CliRun.runBare(all.toArray(String[]::new)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster status --endpoints http://root:hunter2@127.0.0.1:1",
        "cluster health --password hunter2",
        "cluster members --user root:hunter2 --endpoints http://127.0.0.1:1",
        "preflight --endpoints root:hunter2@127.0.0.1:1",
        "preflight --user root hunter2",
        "report --password hunter2 none",
        "import -p password=hunter2 none",
        "hunter2 --password hunter2",
        "--user root:hunter2"
      })
  void areNotRepeatedByOtherCommands(String arguments) {
    refusesSilently(CliRun.runBare(arguments.split(" ")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster health --user root --password hunter2",
        "cluster health --password=hunter2 --user root",
        "preflight --user root --password --hunter2",
        "run --user root --password hunter2",
        "run quick --user root --password hunter2"
      })
  void areRefusedWithTheAlternativesToEtcdctlsOption(String arguments) {
    CliRun run = CliRun.runBare((arguments + " --endpoints http://127.0.0.1:1").split(" "));

    refusesSilently(run);
    assertThat(run.err()).contains("--password ", "--password-file", "ETCD_BENCH_PASSWORD");
  }

  @Test
  void doNotIncludeAnUnknownOptionAfterTheUser() {
    CliRun run = CliRun.runBare("cluster", "health", "--user", "root", "--endpoint-list");

    run.endsWith(ExitCode.USAGE);
    assertThat(run.err()).contains("'--endpoint-list'");
  }

  private static void refusesSilently(CliRun run) {
    run.endsWith(ExitCode.USAGE);
    assertThat(run.out() + run.err()).doesNotContain(SECRET);
    assertThat(run.err()).isNotBlank();
  }

  @Test
  void areNotRepeatedOfAProfile() throws IOException {
    String profile = Files.readString(Repo.root().resolve("profiles/quick.yaml"));
    for (String line :
        List.of(
            "access: {user: \"root:hunter2\"}",
            "access: {password: hunter2}",
            "access:\n  password: hunter2",
            "password: hunter2",
            "observe: {metrics-urls: [\"http://root:hunter2@127.0.0.1:2381\"]}",
            "observe: {metrics-urls: [\"root:hunter2@127.0.0.1:2381\"]}")) {
      Path file = Files.writeString(directory.resolve("mine.yaml"), profile + "\n" + line + "\n");

      refusesSilently(CliRun.runBare("run", file.toString()));
    }
  }

  /** Valid input that contains a password is saved with the password removed. */
  @Test
  void areNotKeptWithAResult() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("mine.yaml"),
            """
            # the password: hunter2
            members: 1
            driver: loopback
            scenarios: [{operation: put}]
            load: 1/1
            runs: 1
            generator-warmup: 0s
            warmup: {iterations: 0}
            measurement: {iterations: 1, time: 20ms}
            """);
    Path results = directory.resolve("results");

    CliRun run =
        CliRun.runWith(
            Map.of("ETCD_BENCH_PASSWORD", SECRET),
            "run",
            file.toString(),
            "--out",
            results.toString(),
            "--metrics-urls",
            "http://127.0.0.1:1/metrics?token=hunter2");

    run.endsWith(ExitCode.OK);
    assertThat(run.out() + run.err()).doesNotContain(SECRET);
    try (Stream<Path> files = Files.walk(results)) {
      assertThat(files.filter(Files::isRegularFile).toList())
          .isNotEmpty()
          .allSatisfy(kept -> assertThat(text(kept)).doesNotContain(SECRET));
    }
  }

  /** The output of an import, and of a comparison of its variants, with a word in every name. */
  private String outputWith(String word, String format) throws IOException {
    Path folder = Files.createDirectory(directory.resolve(word + "=1"));
    Path table =
        Files.writeString(
            folder.resolve("t.csv"),
            "members,operation,variant,W,qps\n3,put,W=run,1,1905\n3,put,W=b,1,2905\n"
                .replace("W", word));
    String out = folder.resolve("results").toString();
    CliRun imported =
        CliRun.runBare("import", table.toString(), "--out", out, "--as", word + "=run", format);
    String result = Repo.list(Path.of(out)).get(0).toString();
    CliRun compared =
        CliRun.runBare("compare", result, "--by", "variant", "--base", word + "=run", format);
    imported.endsWith(ExitCode.OK);
    compared.endsWith(ExitCode.OK);
    return (imported.out() + imported.err() + compared.out() + compared.err())
        .replace(word, "W")
        .replaceAll("-y\\p{XDigit}+-", "-HASH-")
        .replaceAll("\\d{4}-?\\d\\d-?\\d\\d[T ][\\d:.]+", "TIME");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--json", "--full"})
  void areNotSeenInOrdinaryNames(String format) throws IOException {
    assertThat(outputWith("pass", format)).isEqualTo(outputWith("pasz", format));
    assertThat(outputWith("token", format)).isEqualTo(outputWith("tokex", format));
  }

  @Test
  void doNotPreventResuming() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("mine.yaml"),
            """
            description: "pass: 2, with password: hunter2"
            members: 1
            driver: loopback
            scenarios: [{operation: put}]
            load: 1/1
            runs: 1
            generator-warmup: 0s
            warmup: {iterations: 0}
            measurement: {iterations: 1, time: 20ms}
            """);
    Path results = directory.resolve("pass=1");
    Path latest = results.resolve("latest");

    CliRun.runBare("run", file.toString(), "--out", results.toString()).measures(results);
    CliRun.runBare("run", "--resume", latest.toString(), "--runs", "2").measures(results);

    assertThat(ResultStore.load(latest).scenarios().get(0).runs()).hasSize(2);
    assertThat(ResultStore.load(latest).profile().text()).doesNotContain(SECRET);
  }

  private static String text(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
