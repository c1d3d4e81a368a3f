package org.etcdbench.core.verdict;

import com.google.common.math.Quantiles;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.WorkerResults;
import org.etcdbench.core.result.WorkerResults.Worker;

/** Compares the workers' latencies and reports outliers. */
final class WorkerChecks {
  /** A worker is an outlier above this multiple of the other workers' median. */
  private static final double OUTLIER_FACTOR = 1.5;

  private static final int MIN_FOR_P99 = 1000;
  private static final int MIN_FOR_P50 = 20;

  private WorkerChecks() {}

  /** Returns the findings for a row's runs; empty if no workers were used. */
  static List<Finding> of(List<RunResult> runs) {
    List<WorkerResults> all = runs.stream().flatMap(run -> run.byWorker().stream()).toList();
    Map<Integer, Worker> workers = new TreeMap<>();
    all.forEach(run -> run.each().forEach(one -> workers.merge(one.number(), one, Worker::plus)));
    if (workers.isEmpty()) {
      return List.of();
    }
    long fewest =
        workers.values().stream().mapToLong(one -> one.latency().count()).min().orElseThrow();
    if (workers.size() == 1 || fewest < MIN_FOR_P50) {
      return List.of(new Finding(Code.WORKERS, senders(all, workers.size())));
    }
    int percent = fewest < MIN_FOR_P99 ? 50 : 99;
    Map<Worker, Double> times = new LinkedHashMap<>();
    workers.values().forEach(one -> times.put(one, one.latency().percentileNs(percent)));
    double togetherNs =
        Latency.merge(workers.values().stream().map(Worker::latency).toList())
            .percentileNs(percent);
    List<Finding> findings = new ArrayList<>();
    findings.add(
        new Finding(
            Code.WORKERS,
            senders(all, workers.size())
                + "; p"
                + percent
                + " "
                + ms(togetherNs)
                + " ms overall, per worker "
                + times.values().stream().map(WorkerChecks::ms).collect(Collectors.joining(", "))
                + " ms"));
    times.forEach(
        (one, ns) -> {
          List<Double> others = new ArrayList<>(times.values());
          others.remove(ns);
          double usualNs = Quantiles.median().compute(others);
          if (ns > OUTLIER_FACTOR * usualNs) {
            findings.add(
                new Finding(
                    Code.WORKER_APART,
                    String.format(
                        Locale.ROOT,
                        "worker %d on %s is an outlier: p%d is %s ms, compared with %s ms for the other workers",
                        one.number(),
                        one.host(),
                        percent,
                        ms(ns),
                        ms(usualNs))));
          }
        });
    return findings;
  }

  private static String senders(List<WorkerResults> all, int count) {
    int started = all.get(0).started();
    double spreadNs = all.stream().mapToDouble(WorkerResults::startSpreadNs).max().orElseThrow();
    return "sent by "
        + count
        + (count == started ? "" : " of " + started)
        + " workers"
        + (count == 1 ? "" : " that started within " + ms(spreadNs) + " ms of each other");
  }

  private static String ms(double ns) {
    return new BigDecimal(ns / 1e6, new MathContext(3)).toPlainString();
  }
}
