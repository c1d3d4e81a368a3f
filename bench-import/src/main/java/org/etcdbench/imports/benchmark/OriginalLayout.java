package org.etcdbench.imports.benchmark;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.util.GoDuration;
import org.etcdbench.core.util.Units;

/**
 * Formats measurements in the layout of etcd's {@code benchmark} ({@code pkg/report}).
 *
 * @param precise whether numbers have all their digits instead of four decimals
 */
public record OriginalLayout(boolean precise) {
  /** Begins the only line that the original does not have. */
  public static final String UPPER_BOUNDS = "Too high because the load generator was delayed: ";

  private static final int BUCKETS = 10;
  private static final int BAR_WIDTH = 40;
  private static final List<Double> PERCENTILES =
      List.of(10.0, 25.0, 50.0, 75.0, 90.0, 95.0, 99.0, 99.9);

  /**
   * The report of one iteration.
   *
   * @param samples the successful requests by second from the start, listed unless there are none
   */
  public String report(IterationResult iteration, NavigableMap<Long, Latency> samples) {
    Latency ok = iteration.ok();
    StringBuilder text = new StringBuilder();
    if (ok.count() > 0) {
      Histogram histogram = ok.decode();
      text.append(summary(iteration, histogram))
          .append(histogram(ok, histogram))
          .append(percentiles(ok));
      if (!samples.isEmpty()) {
        text.append(samples(iteration, samples));
      }
    }
    return text + errors(iteration.errorTexts());
  }

  /** A line that marks the figures that the generator's delays raised; empty if there are none. */
  public static String upperBounds(boolean mean, List<Double> percentiles) {
    List<String> figures = new ArrayList<>();
    if (mean) {
      figures.add("mean");
    }
    percentiles.forEach(percent -> figures.add("p" + GoFormat.shortest(percent)));
    return figures.isEmpty() ? "" : "\n" + UPPER_BOUNDS + String.join(", ", figures) + "\n";
  }

  private String number(double value) {
    return precise ? GoFormat.shortest(value) : GoFormat.fourDecimals(value);
  }

  private String seconds(double ns) {
    return number(ns / Units.NS_PER_S) + " secs.\n";
  }

  /**
   * The time that the successes took at the measured throughput. An open load that falls behind
   * ends after its window. If nothing succeeded within the window, that has no throughput, and the
   * slowest request bounds the time.
   */
  private static double totalNs(IterationResult iteration) {
    return iteration.okPerSec() > 0
        ? (double) iteration.windowNs() * ((double) iteration.ok().count() / iteration.okInWindow())
        : Math.max(1, (double) iteration.windowNs() + iteration.ok().maxNs());
  }

  private String summary(IterationResult iteration, Histogram histogram) {
    Latency ok = iteration.ok();
    double totalNs = totalNs(iteration);
    return "\nSummary:\n"
        + ("  Total:\t" + seconds(totalNs))
        + ("  Slowest:\t" + seconds((double) ok.maxNs()))
        + ("  Fastest:\t" + seconds((double) ok.minNs()))
        + ("  Average:\t" + seconds(ok.meanNs()))
        + ("  Stddev:\t" + seconds(histogram.getStdDeviation()))
        + ("  Requests/sec:\t" + number(ok.count() / (totalNs / Units.NS_PER_S)))
        + "\n";
  }

  /** Each row counts the requests up to its time, so the first has only the fastest. */
  private String histogram(Latency ok, Histogram histogram) {
    double widthNs = (ok.maxNs() - ok.minNs()) / (double) BUCKETS;
    long[] counts = new long[BUCKETS + 1];
    int fastestRow = BUCKETS;
    for (HistogramIterationValue value : histogram.recordedValues()) {
      long ns = histogram.medianEquivalentValue(value.getValueIteratedTo());
      int row =
          widthNs == 0
              ? 0
              : (int) Math.max(1, Math.min(BUCKETS, Math.ceil((ns - ok.minNs()) / widthNs)));
      counts[row] += value.getCountAtValueIteratedTo();
      fastestRow = Math.min(fastestRow, row);
    }
    counts[fastestRow]--;
    counts[0]++;
    long most = Arrays.stream(counts).max().orElseThrow();
    StringBuilder text = new StringBuilder("\nResponse time histogram:\n");
    for (int row = 0; row <= BUCKETS; row++) {
      double ns = row == BUCKETS ? (double) ok.maxNs() : ok.minNs() + row * widthNs;
      text.append("  ")
          .append(number(ns / Units.NS_PER_S))
          .append(" [")
          .append(counts[row])
          .append("]\t|")
          .append("∎".repeat((int) (counts[row] * BAR_WIDTH / most)))
          .append('\n');
    }
    return text.toString();
  }

  /** Like the original, omits a percentile that no request lies above. */
  public static List<Double> printedPercentiles(Latency ok) {
    return PERCENTILES.stream()
        .filter(
            percent -> ok.count() > 0 && (ok.count() - 1) * Units.PERCENT / ok.count() >= percent)
        .toList();
  }

  private String percentiles(Latency ok) {
    return printedPercentiles(ok).stream()
        .map(
            percent ->
                "  " + GoFormat.shortest(percent) + "% in " + seconds(ok.percentileNs(percent)))
        .collect(Collectors.joining("", "\nLatency distribution:\n", ""));
  }

  private static String samples(IterationResult iteration, NavigableMap<Long, Latency> bySecond) {
    StringBuilder text =
        new StringBuilder("\nSample in one second (unix latency throughput):\n")
            .append("UNIX-SECOND,MIN-LATENCY-MS,AVG-LATENCY-MS,MAX-LATENCY-MS,AVG-THROUGHPUT\n");
    for (long second = 0; second <= bySecond.lastKey(); second++) {
      Latency ok = bySecond.getOrDefault(second, Latency.merge(List.of()));
      text.append(
              String.join(
                  ",",
                  Long.toString(iteration.startedAt().getEpochSecond() + second),
                  GoDuration.format(ok.minNs()),
                  GoDuration.format(ok.sumNs() / Math.max(1, ok.count())),
                  GoDuration.format(ok.maxNs()),
                  Long.toString(ok.count())))
          .append('\n');
    }
    return text.append('\n').toString();
  }

  private static String errors(Map<String, Long> counts) {
    return counts.isEmpty()
        ? ""
        : new TreeMap<>(counts)
            .entrySet().stream()
                .map(error -> "  [" + error.getValue() + "]\t" + error.getKey() + "\n")
                .collect(Collectors.joining("", "\nError distribution:\n", ""));
  }

  /** The report of {@code --check-hashkv}, without its time; empty if there is no hash. */
  public static Optional<String> hash(ClusterSnapshot after) {
    for (MemberStatus member : after.answered()) {
      Optional<Long> hash =
          after.data().stream()
              .flatMap(hashes -> hashes.members().stream())
              .filter(one -> one.endpoint().equals(member.endpoint()))
              .flatMap(one -> Optional.ofNullable(one.hash()).stream())
              .findFirst();
      if (hash.isPresent()) {
        return Optional.of(
            "HashKV Summary:\n"
                + ("\tHashKV: " + hash.get() + "\n")
                + ("\tEndpoint: " + member.endpoint() + "\n")
                + ("\tDB size: " + Units.decimalBytes(member.dbSizeBytes()) + "\n"));
      }
    }
    return Optional.empty();
  }
}
