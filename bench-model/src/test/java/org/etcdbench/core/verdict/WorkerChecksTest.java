package org.etcdbench.core.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.WorkerResults;
import org.etcdbench.core.result.WorkerResults.Worker;
import org.junit.jupiter.api.Test;

class WorkerChecksTest {
  private static List<Finding> findings(int requests, long... latencyMs) {
    List<Worker> workers =
        IntStream.range(0, latencyMs.length)
            .mapToObj(i -> new Worker(i + 1, "w" + (i + 1), requests, all(requests, latencyMs[i])))
            .toList();
    RunResult run = new ResultSamples().run(1, List.of());
    return WorkerChecks.of(
        List.of(run.by(Optional.of(new WorkerResults(workers.size(), 0, workers)))));
  }

  private static Latency all(int requests, long ms) {
    long ns = ms * 1_000_000;
    Histogram histogram = Latency.newHistogram();
    histogram.recordValueWithCount(ns, requests);
    return Latency.of(histogram, ns * requests, ns, ns);
  }

  @Test
  void namesAWorkerThatIsMoreThanHalfSlowerThanTheOthers() {
    assertThat(findings(400, 10, 10, 16, 10))
        .filteredOn(finding -> finding.code() == Code.WORKER_APART)
        .singleElement()
        .matches(finding -> finding.message().startsWith("worker 3 on w3 "));
  }

  @Test
  void namesNoWorkerIfTheDifferenceIsSmaller() {
    assertThat(findings(400, 10, 10, 14, 10))
        .extracting(Finding::code)
        .containsExactly(Code.WORKERS);
  }

  @Test
  void namesNoWorkerFromTooFewRequests() {
    assertThat(findings(19, 10, 10, 100, 10))
        .extracting(Finding::code)
        .containsExactly(Code.WORKERS);
  }
}
