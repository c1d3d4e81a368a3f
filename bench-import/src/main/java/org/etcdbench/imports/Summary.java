package org.etcdbench.imports;

import static org.etcdbench.core.util.Units.NS_PER_S;
import static org.etcdbench.core.util.Units.PERCENT;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One summary printed by etcd's {@code benchmark} ({@code pkg/report/report.go}). The format is the
 * same in 3.0 to 3.7, except that 3.0 and 3.1 lack p99.9. Not thread-safe.
 */
final class Summary {
  static final String PER_SEC = "Requests/sec";

  private static final List<String> TIMES =
      List.of("Total", "Slowest", "Fastest", "Average", "Stddev");
  private static final int DECIMALS = 4;
  private static final int BUCKETS = 11;
  private static final BigDecimal TENTHS_OF_PERCENT = BigDecimal.TEN;
  private static final double[] PERCENTILES = {10, 25, 50, 75, 90, 95, 99};

  private final Map<String, BigDecimal> seconds = new LinkedHashMap<>();
  private final Map<BigDecimal, BigDecimal> percentiles = new LinkedHashMap<>();
  private @Nullable BigDecimal perSec;
  private long counted;
  private int buckets;
  private boolean histogram;
  private long errors;
  private boolean failed;
  private boolean interrupted;
  private long mostFrequent;
  private String failure = "";

  void second(String name, BigDecimal value) {
    seconds.put(name, value);
  }

  void perSec(BigDecimal value) {
    perSec = value;
  }

  /** Records the start of a section. */
  void heading(String name) {
    histogram |= name.startsWith("Response time");
  }

  /** Whether the summary includes request counts. */
  boolean counted() {
    return histogram || failed;
  }

  void bucket(long count) {
    histogram = true;
    buckets++;
    counted += count;
  }

  void percentile(BigDecimal percent, BigDecimal value) {
    percentiles.put(percent, value);
  }

  /** Starts the error section, which is the only section if all requests failed. */
  void failures() {
    failed = true;
  }

  boolean hasFailures() {
    return failed;
  }

  void error(long count, String message) {
    errors += count;
    if (count > mostFrequent) {
      mostFrequent = count;
      failure = message;
    }
  }

  /** The most frequent error; empty if there is none. */
  String failure() {
    return failure;
  }

  /** Whether a time or the throughput can still follow. The throughput is the last of them. */
  boolean awaits(String figure) {
    return perSec == null && !failed && !seconds.containsKey(figure);
  }

  /** The names of the times that are missing before the throughput. */
  List<String> absentTimes() {
    return TIMES.stream().filter(name -> perSec != null && !seconds.containsKey(name)).toList();
  }

  /** Names the missing part of a summary that is cut before its throughput is complete. */
  Optional<String> missing() {
    if (seconds.isEmpty() && perSec == null) {
      return errors > 0 ? Optional.empty() : Optional.of("error counts");
    }
    if (perSec == null) {
      return Optional.of("'Requests/sec' line");
    }
    if (perSec.scale() < DECIMALS && !seconds.isEmpty() && !precise()) {
      return Optional.of("complete 'Requests/sec' line");
    }
    return Optional.empty();
  }

  /** Says where a summary that has its main figures is cut; empty if it is complete. */
  Optional<String> incomplete() {
    if (histogram && buckets != BUCKETS) {
      return Optional.of("in its histogram");
    }
    if (histogram && lacksPercentiles()) {
      return Optional.of("before the end of its percentiles");
    }
    return interrupted ? Optional.of("in its last line") : Optional.empty();
  }

  /** Records that the output ends within a line. Returns false if the main figures are missing. */
  boolean interrupt() {
    interrupted = true;
    return perSec != null && !failed;
  }

  /** Detects {@code --precise}, without which all numbers have four decimals. */
  private boolean precise() {
    return seconds.values().stream().anyMatch(value -> value.scale() != DECIMALS);
  }

  /**
   * Checks for missing percentiles. The tool prints a percentile only if a request ranks at or
   * above it, and at most one per request.
   */
  private boolean lacksPercentiles() {
    int expected = 0;
    for (long i = 0; i < counted && expected < PERCENTILES.length; i++) {
      if (i * PERCENT / counted >= PERCENTILES[expected]) {
        expected++;
      }
    }
    return percentiles.size() < expected;
  }

  /** A lower bound on the request count; exact with a histogram. */
  long minRequests() {
    return buckets == BUCKETS
        ? counted + errors
        : errors + (long) Math.floor(estimatedRequests(-1));
  }

  /** An upper bound on the request count; exact with a histogram. */
  long maxRequests() {
    return buckets == BUCKETS ? counted + errors : errors + (long) Math.ceil(estimatedRequests(1));
  }

  /** Duration times throughput, widened by the rounding error and by 1% for hand-edited figures. */
  private double estimatedRequests(int sign) {
    BigDecimal total = seconds.get("Total");
    if (perSec == null) {
      return 0;
    }
    if (total == null) {
      return sign > 0 ? Integer.MAX_VALUE : 0;
    }
    double requests =
        (total.doubleValue() + sign * total.ulp().doubleValue())
            * perSec.doubleValue()
            * (1 + sign / PERCENT);
    return Math.max(0, Math.min(Integer.MAX_VALUE, requests));
  }

  /** The value of a line such as Total or Slowest, in seconds; 0 if the summary lacks it. */
  double seconds(String name) {
    return seconds.getOrDefault(name, BigDecimal.ZERO).doubleValue();
  }

  /** The mean number of requests in flight, by Little's law; NaN if requests failed. */
  double underWay() {
    BigDecimal mean = seconds.get("Average");
    return perSec == null || mean == null || failed
        ? Double.NaN
        : perSec.multiply(mean).doubleValue();
  }

  void apply(FiguresDraft figures) {
    if (perSec != null) {
      figures.okPerSec(Quantity.of(perSec, 1));
      ns("Average").ifPresent(ns -> figures.latency(LatencyKind.MEAN, ns));
      ns("Fastest").ifPresent(ns -> figures.latency(LatencyKind.MIN, ns));
      ns("Slowest").ifPresent(ns -> figures.latency(LatencyKind.MAX, ns));
      percentiles.forEach(
          (percent, value) ->
              figures.latency(
                  LatencyKind.quantile(percent.multiply(TENTHS_OF_PERCENT).intValueExact()),
                  Quantity.of(value, NS_PER_S)));
    }
    if (failed) {
      // the histogram has only successful requests
      if (buckets == BUCKETS) {
        figures.requestsPerRun(counted + errors);
      } else if (!absentTimes().contains("Total")) {
        figures.requestsPerRun(Math.round(estimatedRequests(0)) + errors);
      }
      figures.errors(errors);
    } else if (buckets == BUCKETS) {
      figures.requestsPerRun(counted);
      // errors are printed last, so a cut output may have lost them
      if (incomplete().isEmpty()) {
        figures.errors(0);
      }
    }
  }

  private Optional<Quantity> ns(String name) {
    return Optional.ofNullable(seconds.get(name)).map(value -> Quantity.of(value, NS_PER_S));
  }
}
