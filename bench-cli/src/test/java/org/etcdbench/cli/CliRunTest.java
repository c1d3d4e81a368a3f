package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link CliRun#measures}, on which most tests of {@code run} rely. */
class CliRunTest {
  @TempDir private Path results;

  private CliRun endedWith(Finding.Code code) throws IOException {
    BenchResult valid = new ResultSamples().row(ResultSamples.put(3), 1, 1.6).build();
    ScenarioResult row = valid.scenarios().get(0);
    ScenarioResult invalid =
        ResultParts.row(
            row.scenario(), row.runs(), new Verdict(List.of(new Finding(code, "made up"))));
    KeptResults.keep(
        results,
        "2026-01-01T00:00:00Z",
        RecordBuilder.copyOf(valid).with(BenchResult::scenarios, List.of(invalid)).build());
    return new CliRun(ExitCode.INVALID, "", "");
  }

  @Test
  void acceptsAnInvalidResultThatABusyMachineExplains() throws IOException {
    CliRun run = endedWith(Finding.Code.GENERATOR_LIMITED);

    assertThat(run.measures(results)).isSameAs(run);
  }

  @Test
  void rejectsAnInvalidResultWithAnyOtherCause() throws IOException {
    CliRun run = endedWith(Finding.Code.DATA_DIFFERS);

    assertThatThrownBy(() -> run.measures(results))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("DATA_DIFFERS");
  }
}
