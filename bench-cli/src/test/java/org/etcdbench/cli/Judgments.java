package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.InconclusiveException;
import org.etcdbench.cli.console.ExitCode;

/** Judges a stored result in every way that a user can, and asserts that all ways agree. */
final class Judgments {
  private static final ObjectMapper JSON = new ObjectMapper();

  private Judgments() {}

  /** The exit code of {@code gate}, which must be 0, 10 or 11. */
  static int gate(Path baseline, Path result) throws IOException {
    Path xml = Files.createTempFile(result, "gate", ".xml");
    CliRun text =
        CliRun.runBare("gate", "--baseline=" + baseline, "--junit=" + xml, result.toString());
    assertThat(text.code()).as(text.err()).isIn(0, ExitCode.REGRESSION, ExitCode.INCONCLUSIVE);
    JsonNode json =
        JSON.readTree(
            CliRun.runBare("gate", "--baseline=" + baseline, "-o", "json", result.toString())
                .endsWith(text.code())
                .out());
    boolean failed = json.get("verdict").asText().equals("regression");

    assertThat(
            List.of(
                code(failed, !json.get("passed").asBoolean()),
                ofGateText(text.out()),
                ofJUnit(Files.readString(xml)),
                ofAssertion(() -> EtcdBench.load(result).gate(baseline).assertNoRegression())))
        .as("JSON, words, JUnit and library for%n%s", text.out())
        .containsOnly(text.code());
    return text.code();
  }

  /** The exit code of {@code report --slo} with the stored target of a complete, valid result. */
  static int target(Path result) throws IOException {
    String slo = "--slo=" + EtcdBench.load(result).targets().get(0).slo().text();
    CliRun text = CliRun.runBare("report", slo, result.toString());
    String json = format("json", slo, result, text.code());
    String verdict = JSON.readTree(json).at("/targets/0/verdict").asText();

    assertThat(
            List.of(
                code(verdict.equals("missed"), verdict.equals("unknown")),
                code(text.out().contains("\nFAIL "), text.out().contains("\nUNKNOWN ")),
                ofJUnit(format("junit", slo, result, text.code())),
                ofAssertion(() -> EtcdBench.load(result).assertTargets())))
        .as("JSON, words, JUnit and library for%n%s", text.out())
        .containsOnly(text.code());
    return text.code();
  }

  private static String format(String name, String slo, Path result, int code) {
    return CliRun.runBare("report", slo, "--format=" + name, result.toString())
        .endsWith(code)
        .out();
  }

  /** An ordinary night is inconclusive too, so only its details tell it from an undecided one. */
  private static int ofGateText(String text) {
    String first = text.lines().findFirst().orElseThrow();
    boolean ordinary =
        text.contains("results from")
            && first.matches("INCONCLUSIVE: (no regression found|\\d+ of .* tolerance allows).*");
    return code(
        first.matches("(REGRESSION|TARGET MISSED):.*"), !first.startsWith("PASS") && !ordinary);
  }

  private static int ofJUnit(String xml) {
    return code(xml.contains("<failure"), xml.contains("<error"));
  }

  private static int ofAssertion(Runnable assertion) {
    try {
      assertion.run();
      return ExitCode.OK;
    } catch (AssertionError failed) {
      return ExitCode.REGRESSION;
    } catch (InconclusiveException undecided) {
      return ExitCode.INCONCLUSIVE;
    }
  }

  private static int code(boolean failed, boolean undecided) {
    if (failed) {
      return ExitCode.REGRESSION;
    }
    return undecided ? ExitCode.INCONCLUSIVE : ExitCode.OK;
  }
}
