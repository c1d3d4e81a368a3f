package org.etcdbench.core.diagnosis.internal.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import org.etcdbench.core.diagnosis.internal.Conclusions;
import org.etcdbench.core.diagnosis.internal.Fault;
import org.etcdbench.core.diagnosis.internal.LatencyMetric;
import org.etcdbench.core.diagnosis.internal.Signal;
import org.etcdbench.core.diagnosis.internal.Source;
import org.etcdbench.core.internal.Units;

/** Judges the sync times that fio or etcd-perf measured. The times of write calls are not used. */
final class FioOutput {
  private static final Pattern PERCENTILES =
      Pattern.compile(
          "sync percentiles \\(([num])sec\\):(?:[\\s>]{0,80}\\|[^\\n]{0,200}){0,10}?[\\s>]{0,80}\\|[^\\n]{0,200}?99[.,]00th=\\[\\s{0,20}(\\d{1,15})\\]");
  private static final Pattern ETCD_PERF =
      Pattern.compile("99th percentile of fsync is (\\d{1,15}) ns");

  private FioOutput() {}

  /** Returns false for a JSON report that cannot be parsed. */
  static boolean check(String source, String text, Conclusions found) {
    List<JsonNode> reports = EmbeddedJson.objects(text);
    if (text.contains("\"fio version\"") && reports.stream().noneMatch(one -> one.has("jobs"))) {
      return false;
    }
    DoubleStream.Builder p99Ms = DoubleStream.builder();
    PERCENTILES
        .matcher(text)
        .results()
        .forEach(
            one ->
                p99Ms.add(
                    Long.parseLong(one.group(2)) / Math.pow(1000, "mun".indexOf(one.group(1)))));
    ETCD_PERF
        .matcher(text)
        .results()
        .forEach(one -> p99Ms.add(Long.parseLong(one.group(1)) / Units.NS_PER_MS));
    for (JsonNode report : reports) {
      for (JsonNode job : report.path("jobs")) {
        p99Ms.add(job.at("/sync/lat_ns/percentile/99.000000").asDouble() / Units.NS_PER_MS);
      }
    }
    double worstMs = p99Ms.build().max().orElse(0);
    int limitMs = LatencyMetric.WAL_SYNC.limitMs();
    String sentence =
        "In %s, the p99 of syncs is %s; the limit is %s ms."
            .formatted(source, Units.time(worstMs), limitMs);
    if (worstMs <= 0) {
      found.missing(
          "sync times, which " + source + " does not have",
          "With fio 3.5 or later: fio --rw=write --ioengine=sync --fdatasync=1 --directory=DIR --size=22m --bs=2300 --name=wal");
    } else if (worstMs >= limitMs) {
      found.add(
          Fault.SLOW_DISK.shownBy(
              Source.DISK_TEST.onCluster(Signal.WAL_SYNC_P99_MS, worstMs, sentence)));
    } else {
      found.fact(sentence);
    }
    return true;
  }
}
