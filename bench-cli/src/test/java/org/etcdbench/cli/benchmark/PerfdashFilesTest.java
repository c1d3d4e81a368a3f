package org.etcdbench.cli.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.imports.benchmark.Subcommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PerfdashFilesTest {
  @TempDir private Path directory;

  private static ResultSamples oneRequest() {
    long ns = 2_000_000;
    Histogram histogram = Latency.newHistogram();
    histogram.recordValue(ns);
    Latency one = Latency.of(histogram, ns, ns, ns);
    IterationResult iteration =
        ResultParts.iteration(ns, List.of(new OutcomeResult(Outcome.OK, one, one, null))).build();
    ResultSamples samples = new ResultSamples();
    return samples.row(ResultSamples.put(3), List.of(samples.run(1, List.of(iteration))));
  }

  private Iterator<String> percentiles(ResultSamples samples) throws IOException {
    List<Path> files =
        new PerfdashFiles(Subcommand.PUT, Map.of("ARTIFACTS", directory.toString()))
            .write(samples.build());
    return new ObjectMapper().readTree(files.get(0).toFile()).at("/dataItems/0/data").fieldNames();
  }

  @Test
  void hasAllPercentilesHoweverFewRequestsThereWere() throws IOException {
    assertThat(percentiles(oneRequest()))
        .toIterable()
        .containsExactly("Perc50", "Perc90", "Perc99");
  }

  @Test
  void keepsAFileWithTheNameOfTheSameSecond() throws IOException {
    PerfdashFiles files =
        new PerfdashFiles(Subcommand.PUT, Map.of("ARTIFACTS", directory.toString()));
    Path first = Files.writeString(files.write(oneRequest().build()).get(0), "another run");

    assertThat(files.write(oneRequest().build()).get(0)).isNotEqualTo(first).isNotEmptyFile();
    assertThat(first).hasContent("another run");
  }

  @Test
  void omitsAWithheldPercentile() throws IOException {
    assertThat(percentiles(oneRequest().withholding(Slo.Figure.P99)))
        .toIterable()
        .containsExactly("Perc50", "Perc90");
  }
}
