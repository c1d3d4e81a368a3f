package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Excerpts of the logs that {@code bench-jmh/logs faults} writes, by etcd version. Each line starts
 * with its member, and each file's name with the expected cause.
 */
class RealFaultLogsTest {
  static List<Path> excerpts() throws IOException {
    try (Stream<Path> files =
        Files.walk(Repo.root().resolve("bench-cli/src/test/resources/faults"))) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("excerpts")
  void theCauseIsTheFaultThatWasCaused(Path log) throws IOException {
    String caused = log.getFileName().toString().replaceFirst("\\..*", "");

    JsonNode json =
        new ObjectMapper()
            .readTree(CliRun.runBare("logs", log.toString(), "--json").endsWith(ExitCode.OK).out());

    assertThat(json.path("likelyCause").asText("none")).isEqualTo(caused);
    assertThat(json.path("linesNotUnderstood").asInt()).isZero();
    if (caused.equals("none")) {
      assertThat(json.path("faults")).isEmpty();
      assertThat(json.path("otherWarnings").findValuesAsText("routine")).containsOnly("true");
    }
  }
}
