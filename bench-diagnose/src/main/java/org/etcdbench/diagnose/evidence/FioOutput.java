package org.etcdbench.diagnose.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.jspecify.annotations.Nullable;

/**
 * Judges the sync times that fio or etcd-perf measured. The times of write calls are not used.
 * Stateful.
 */
final class FioOutput {
  private static final Pattern START =
      Pattern.compile("fio-\\d.*|.*\\): +rw=\\w+, bs=.*|fsync/fdatasync/.*");
  private static final Pattern HEADING = Pattern.compile("sync percentiles \\(([num])sec\\):");
  private static final Pattern P99 = Pattern.compile("99[.,]00th=\\[\\s{0,20}(\\d{1,15})\\]");
  private static final Pattern ETCD_PERF =
      Pattern.compile("99th percentile of fsync is (\\d{1,15}) ns");

  /** Far more than a cluster has disks. Of further results, the fastest are left out. */
  private static final int MAX_RESULTS = 200;

  /** The results of each file or host. etcd-perf prints its result twice. */
  private final SetMultimap<String, Double> p99sMs = LinkedHashMultimap.create();

  private final Set<String> tests = new LinkedHashSet<>();

  /** The unit of the percentiles that follow; null outside those of syncs. */
  private @Nullable Character unit;

  /** Whether the next line may be a row of percentiles. */
  boolean isWithinPercentiles() {
    return unit != null;
  }

  /**
   * Reads a line without its indent, and returns whether it is part of a test.
   *
   * @param place completes "In", as in {@code In fio.txt}
   */
  boolean read(String place, String line) {
    Matcher p99 = P99.matcher(line);
    if (unit != null && line.startsWith("|")) {
      if (p99.find()) {
        add(place, Long.parseLong(p99.group(1)) / Math.pow(1000, "mun".indexOf(unit)));
      }
      return true;
    }
    Matcher heading = HEADING.matcher(line);
    Matcher summary = ETCD_PERF.matcher(line);
    unit = heading.lookingAt() ? heading.group(1).charAt(0) : null;
    if (summary.find()) {
      add(place, Long.parseLong(summary.group(1)) / Units.NS_PER_MS);
    } else if (unit == null && !START.matcher(line).matches()) {
      return false;
    }
    tests.add(place);
    return true;
  }

  /** Reads a value, and returns whether it is a report of fio. */
  boolean read(String place, JsonNode report) {
    if (!report.has("fio version") || !report.has("jobs")) {
      return false;
    }
    tests.add(place);
    for (JsonNode job : report.path("jobs")) {
      add(place, job.at("/sync/lat_ns/percentile/99.000000").asDouble() / Units.NS_PER_MS);
    }
    return true;
  }

  private void add(String place, double p99Ms) {
    if (p99Ms > 0) {
      p99sMs.put(place, p99Ms);
    }
    if (p99sMs.size() > MAX_RESULTS) {
      Map.Entry<String, Double> fastest =
          Collections.min(p99sMs.entries(), Map.Entry.comparingByValue());
      tests.remove(fastest.getKey());
      p99sMs.remove(fastest.getKey(), fastest.getValue());
    }
  }

  /** Reports each result, the slowest first. */
  void check(Conclusions found) {
    int limitMs = LatencyMetric.WAL_SYNC.limitMs();
    List<Map.Entry<String, Double>> results = new ArrayList<>(p99sMs.entries());
    results.sort(Map.Entry.<String, Double>comparingByValue().reversed());
    for (Map.Entry<String, Double> result : results) {
      String sentence =
          "In %s, the p99 of syncs is %s; the limit is %s ms."
              .formatted(result.getKey(), Units.time(result.getValue()), limitMs);
      if (result.getValue() >= limitMs) {
        found.add(
            Problem.of(
                Fault.SLOW_DISK,
                Source.DISK_TEST.onCluster(Signal.WAL_SYNC_P99_MS, result.getValue(), sentence)));
      } else {
        found.fact(sentence);
      }
    }
    for (String place : Sets.difference(tests, p99sMs.keySet())) {
      found.missing(
          "sync times, which " + place + " does not have",
          "With fio 3.5 or later: fio --rw=write --ioengine=sync --fdatasync=1 --directory=DIR --size=22m --bs=2300 --name=wal");
    }
  }
}
