package org.etcdbench.diagnose.evidence;

import com.google.common.base.CharMatcher;
import com.google.common.primitives.Doubles;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.diagnose.rules.QueriedP99;
import org.jspecify.annotations.Nullable;

/**
 * Reads the results of a query for a p99, as Prometheus's page and promtool print them. They have
 * no metric name, so they count only directly below their query. Stateful.
 */
final class QuantileResults {
  private static final String BY = "(?:(?:by|without)\\([\\w,]*\\))?";

  /** Matches text without spaces. Any arithmetic around the function may change the unit. */
  private static final Pattern QUERY =
      Pattern.compile(
          "(?:.*['\"`:=#$])?histogram_quantile\\(0?\\.990*,(?:sum"
              + BY
              + "\\()?(?:i?rate|increase)\\((\\w+)_bucket(?:\\{[^}]*\\})?\\[[\\w$]+\\]\\)(?:\\)"
              + BY
              + ")?\\)['\"`]*");

  private static final Pattern RESULT =
      Pattern.compile("\\{(.*)\\}\\s+(?:=>\\s+)?(\\S+)(?:\\s+@\\[[\\d.]+\\])?");

  private static final int MAX_LINE_CHARS = 2000;

  /** Far more than a cluster has members and peers. */
  private static final int MAX_RESULTS = 1000;

  private final Set<QueriedP99> into;

  /** The series below the current query. One that repeats belongs to another query. */
  private final Set<String> series = new HashSet<>();

  private @Nullable LatencyMetric metric;

  QuantileResults(Set<QueriedP99> into) {
    this.into = into;
  }

  /** Reads any line without its indent, and returns whether it is a result that can be judged. */
  boolean read(String line) {
    if (line.isEmpty() && series.isEmpty()) {
      return false;
    }
    boolean brief = line.length() <= MAX_LINE_CHARS;
    if (metric != null && brief && readResult(metric, line)) {
      return true;
    }
    series.clear();
    metric = brief && line.contains("histogram_quantile") ? metricOf(line).orElse(null) : null;
    return false;
  }

  /** The p99 of requests depends on their method, which the query may not have selected. */
  private static Optional<LatencyMetric> metricOf(String line) {
    Matcher query = QUERY.matcher(CharMatcher.whitespace().removeFrom(line));
    return query.matches()
        ? Stream.of(LatencyMetric.values())
            .filter(one -> one != LatencyMetric.REQUEST && one.metric().id().equals(query.group(1)))
            .findFirst()
        : Optional.empty();
  }

  private boolean readResult(LatencyMetric of, String line) {
    Matcher result = RESULT.matcher(line);
    if (!result.matches() || into.size() >= MAX_RESULTS || !series.add(result.group(1))) {
      return false;
    }
    Map<String, String> labels = MetricsText.labels(result.group(1));
    Optional<String> member =
        Stream.of("instance", "pod", "node").map(labels::get).filter(Objects::nonNull).findFirst();
    Double seconds = Doubles.tryParse(result.group(2));
    if (member.isEmpty() || seconds == null || seconds < 0 || seconds.isInfinite()) {
      return false;
    }
    // the p99 of an idle period is NaN
    if (!seconds.isNaN()) {
      into.add(new QueriedP99(of, member.get(), seconds * Units.MS_PER_S));
    }
    return true;
  }
}
