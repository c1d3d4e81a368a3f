package org.etcdbench.core.result;

import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The values of one source over an interval of about a second.
 *
 * @param at the end of the interval
 * @param source {@code member:<name>}, {@link #GENERATOR} or {@link #LOAD}
 * @param values the known values
 */
public record SeriesPoint(Instant at, String source, Map<SeriesColumn, Double> values) {
  /** The source name for the load generator's process statistics. */
  public static final String GENERATOR = "generator";

  /** The source name for request statistics. */
  public static final String LOAD = "load";

  private static final String MEMBER = "member:";

  public SeriesPoint {
    Objects.requireNonNull(at, "at is null");
    Objects.requireNonNull(source, "source is null");
    Map<SeriesColumn, Double> copy = new EnumMap<>(SeriesColumn.class);
    copy.putAll(values);
    values = Collections.unmodifiableMap(copy);
  }

  /** Returns the source name for a member's metrics. */
  public static String member(String name) {
    return MEMBER + name;
  }

  public Optional<Double> value(SeriesColumn column) {
    return Optional.ofNullable(values.get(column));
  }
}
