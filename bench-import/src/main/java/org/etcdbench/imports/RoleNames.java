package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.etcdbench.core.scenario.Operation;

/** Names the roles of columns as in {@code results.csv}. {@link Meanings} accepts every name. */
final class RoleNames {
  private static final Map<Integer, String> RATES = Map.of(0, "qps", 3, "kqps", 4, "qps_万");

  private RoleNames() {}

  static String of(Column column) {
    if (column instanceof Column.Key key) {
      return key.key().label();
    }
    if (column instanceof Column.Figure figure) {
      List<String> words = subject(figure.subject());
      words.add(figure(figure));
      return String.join("_", words);
    }
    return lower((Column.Plain) column);
  }

  private static List<String> subject(Column.Subject subject) {
    List<String> words = new ArrayList<>();
    if (subject.members() != null) {
      words.add(subject.members() + "_members");
    }
    if (subject.consistency() != null) {
      words.add(subject.consistency().label());
    }
    if (subject.operation() != null) {
      words.add(subject.operation() == Operation.PUT ? "write" : "read");
    }
    return words;
  }

  private static String figure(Column.Figure figure) {
    if (figure instanceof Column.Latency latency) {
      Double unit = latency.unit();
      return "latency_"
          + statistic(latency.kind())
          + (unit == null ? "" : "_" + LatencyUnits.symbol(unit));
    }
    return RATES.getOrDefault(((Column.Qps) figure).zeros(), "qps");
  }

  private static String statistic(LatencyKind kind) {
    return kind.statistic() == LatencyKind.Statistic.QUANTILE
        ? String.format(Locale.ROOT, "p%03d", kind.permille()).replaceFirst("0$", "")
        : lower(kind.statistic());
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
