package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.testing.contract.ApiList;
import org.etcdbench.testing.contract.JsonPaths;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The JSON samples in {@code docs/reference/result-format.md}. A comment above each names its
 * output: a heading in {@code config/api}, whose fields other tests compare with the program's, or
 * a file that {@code report} writes in another tool's format.
 */
class JsonSamplesTest {
  private static final Pattern SAMPLE =
      Pattern.compile("(?ms)^(?:<!-- fields: ([\\w .-]+) -->\\R)?```json\\R(.*?)^```");

  @TempDir private static Path reports;

  @BeforeAll
  static void writeTheFormatsOfOtherTools() {
    CliRun.runBare(
            "report",
            Repo.root().resolve("results/reference/20270105T195726Z-quick").toString(),
            "--format=jmh,perfdash,benchmark-action",
            "--out=" + reports)
        .endsWith(ExitCode.OK);
  }

  static Stream<Arguments> samples() {
    return SAMPLE
        .matcher(DocLines.text(Repo.root().resolve("docs/reference/result-format.md")))
        .results()
        .map(sample -> Arguments.of(sample.group(1), sample.group(2)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("samples")
  void aSampleHasOnlyFieldsOfItsOutput(String output, String sample) throws IOException {
    assertThat(output).as("<!-- fields: OUTPUT --> above %s", sample).isNotNull();
    assertThat(JsonPaths.of(sample)).isNotEmpty().isSubsetOf(fieldsOf(output));
  }

  private static Set<String> fieldsOf(String output) throws IOException {
    Path report = reports.resolve(output);
    if (Files.exists(report)) {
      return JsonPaths.of(Files.readString(report));
    }
    ApiList files = ApiList.named("files");
    return (files.headings().contains(output) ? files : ApiList.named("json/" + output))
        .listed(output);
  }
}
