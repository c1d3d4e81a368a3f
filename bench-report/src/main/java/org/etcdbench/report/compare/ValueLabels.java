package org.etcdbench.report.compare;

import java.util.Optional;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;

/** Readable labels for the values of the compared key, such as "3 members". */
public final class ValueLabels {
  private ValueLabels() {}

  /** What is compared: {@code 7 members compared with 3}. */
  public static String step(ComparedKey key, String base, String other) {
    String with =
        key.ofScenario().equals(Optional.of(ScenarioKey.MEMBERS)) ? base : value(key, base);
    return value(key, other) + " compared with " + with;
  }

  /** Like {@link #value(ScenarioKey, String)}, for any kind of key. */
  public static String value(ComparedKey key, String value) {
    return key instanceof ComparedKey.OfParameter
        ? key.label() + "=" + value
        : key.ofScenario().map(of -> value(of, value)).orElse(value);
  }

  /** A value of the compared key: {@code 3 members}. */
  public static String value(ScenarioKey key, String value) {
    return switch (key) {
      case MEMBERS -> Units.count(Integer.parseInt(value), "member");
      case RATE -> value + "/s";
      case CLIENTS -> value + (value.equals("1") ? " client" : " clients");
      case DRIVER -> value;
      case LIMIT -> value + " keys";
      case KEY_SET, VARIANT -> value;
      case WATCHERS -> value + (value.equals("1") ? " watcher" : " watchers");
      case WATCHER -> value + " watcher";
      case DB_SIZE, DB_HISTORY, DB_FREE, DB_VALUE_SIZE -> RowWords.database(key, value);
      case TTL -> "lease TTL " + value + " s";
      default -> key.label().replace('_', ' ') + " " + value;
    };
  }
}
