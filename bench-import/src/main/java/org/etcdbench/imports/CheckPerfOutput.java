package org.etcdbench.imports;

import static org.etcdbench.core.util.Units.NS_PER_S;
import static org.etcdbench.core.util.Units.PERCENT;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/**
 * The figures and the verdict of one {@code etcdctl check perf}. The limits are those of {@code
 * check.go}; the verdict is always the one that etcdctl printed. Not thread-safe.
 */
final class CheckPerfOutput {
  /** The check passes above this share of the rate. */
  static final double PASSING = 0.9;

  private static final Pattern SLOWEST =
      Pattern.compile("Slowest request took( too long:)? (\\d{1,9}\\.\\d{1,9})s");
  private static final Pattern STDDEV =
      Pattern.compile("Stddev (?:is|(too high):) (\\d{1,9}\\.\\d{1,9}|NaN)s");

  private final int perSec;
  private final boolean fastEnough;
  private final Failures failures;
  private @Nullable Time slowest;
  private @Nullable Time stddev;
  private boolean hasStddevLine;
  private @Nullable Boolean passed;

  /**
   * The failures that etcdctl prints before the throughput.
   *
   * @param any whether requests failed, even if the lines with their counts are missing
   * @param cleanup whether the check could not delete its keys
   */
  record Failures(boolean any, long count, boolean cleanup) {
    static final Failures NONE = new Failures(false, 0, false);
  }

  private record Time(BigDecimal seconds, boolean tooHigh) {
    static Time of(Matcher line) {
      return new Time(new BigDecimal(line.group(2)), line.group(1) != null);
    }

    String text() {
      double value = seconds.doubleValue();
      return value < 1 ? Units.time(value * Units.MS_PER_S) : Units.fixed(value, 2) + " s";
    }
  }

  CheckPerfOutput(int perSec, boolean fastEnough, Failures failures) {
    this.perSec = perSec;
    this.fastEnough = fastEnough;
    this.failures = failures;
  }

  /** Takes a line that follows the throughput; returns false if it is not part of this output. */
  boolean take(String line) {
    Matcher longest = SLOWEST.matcher(line);
    Matcher deviation = STDDEV.matcher(line);
    if (slowest == null && longest.find()) {
      slowest = Time.of(longest);
    } else if (!hasStddevLine && deviation.find()) {
      hasStddevLine = true;
      stddev = deviation.group(2).equals("NaN") ? null : Time.of(deviation);
    } else if (passed == null && (line.equals("PASS") || line.equals("FAIL"))) {
      passed = line.equals("PASS");
    } else {
      return false;
    }
    return true;
  }

  /**
   * Adds the figures and findings to a row.
   *
   * @param rate the rate of the check's load; empty if unknown
   * @throws ImportException if the output is truncated
   */
  void apply(RowDraft row, OptionalInt rate) throws ImportException {
    Time longest = slowest;
    if (longest == null) {
      throw new ImportException(
          row.source(), "the output is truncated: it has no complete 'Slowest request' line");
    }
    // without a successful request, etcdctl prints 1 write/s and a slowest request of 0 s
    boolean measured = longest.seconds().signum() > 0;
    row.figures().okPerSec(Quantity.of(BigDecimal.valueOf(measured ? perSec : 0), 1));
    if (measured) {
      row.figures().latency(LatencyKind.MAX, Quantity.of(longest.seconds(), NS_PER_S));
    }
    if (failures.count() > 0 || !failures.any()) {
      row.figures().errors(failures.count());
    }
    row.add(measured ? verdict(longest, rate) : failed(List.of("no request succeeded")));
    if (failures.any()) {
      row.add(new Finding(Code.ERRORS, errors() + ", and etcdctl check perf allows none"));
    }
    if (failures.cleanup()) {
      row.add(new Finding(Code.LEFT_BEHIND, "etcdctl check perf could not delete its keys"));
    }
  }

  private String errors() {
    return (failures.count() > 0 ? Units.count(failures.count(), "request") : "requests")
        + " failed";
  }

  private Finding verdict(Time longest, OptionalInt rate) {
    List<String> bad = new ArrayList<>();
    List<String> good = new ArrayList<>();
    if (failures.any()) {
      bad.add(errors());
    }
    String share =
        rate.isEmpty()
            ? ""
            : ", "
                + Units.percent(Math.min(PERCENT, PERCENT * perSec / rate.getAsInt()), 0)
                + " of "
                + Units.number(rate.getAsInt());
    String throughput = "throughput " + Units.number(perSec) + " writes/s" + share;
    (fastEnough ? good : bad)
        .add(throughput + (fastEnough ? "" : " (must exceed 90% of the rate)"));
    add("slowest request", longest, "500 ms", longest.tooHigh() ? bad : good);
    Time deviation = stddev;
    if (deviation != null) {
      add("standard deviation", deviation, "100 ms", deviation.tooHigh() ? bad : good);
    }
    String figures = String.join("; ", good);
    if (!bad.isEmpty() || Boolean.FALSE.equals(passed)) {
      return new Finding(
          Code.CHECK_FAILED,
          failed(bad.isEmpty() ? List.of("the reason is missing from the output") : bad).message()
              + (good.isEmpty() ? "" : ". Within limits: " + figures));
    }
    // the standard deviation is the last criterion
    return hasStddevLine || passed != null
        ? new Finding(Code.CHECK_PASSED, "etcdctl check perf passed: " + figures)
        : new Finding(
            Code.CHECK_INCOMPLETE,
            "the output of etcdctl check perf ends before its verdict: " + figures);
  }

  private static void add(String name, Time time, String limit, List<String> to) {
    to.add(name + " " + time.text() + (time.tooHigh() ? " (limit " + limit + ")" : ""));
  }

  private static Finding failed(List<String> reasons) {
    return new Finding(
        Code.CHECK_FAILED, "etcdctl check perf failed: " + String.join("; ", reasons));
  }
}
