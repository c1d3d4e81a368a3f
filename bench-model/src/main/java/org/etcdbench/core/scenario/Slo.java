package org.etcdbench.core.scenario;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.util.GoDuration;
import org.jspecify.annotations.Nullable;

/**
 * A service level objective, such as {@code put.p99<50ms}, {@code range.qps>1000} or {@code
 * p99<50ms}.
 *
 * @param operation the operation it applies to; null for all
 * @param limit the threshold in milliseconds, requests per second or percent
 * @param test the custom test that it applies to, written as {@code call(name).p99<50ms}; null for
 *     all tests of the operation
 */
public record Slo(
    @Nullable Operation operation, Figure figure, double limit, @Nullable String test) {
  private static final Pattern CUSTOM = Pattern.compile("(?i)call\\((?<test>[\\w-]+)\\)(?=\\.)");
  private static final Pattern FORM =
      Pattern.compile(
          "(?:(?<operation>[a-z][a-z-]*)\\.)?(?<figure>qps|errors|mean|max|p\\d\\d(?:\\.9)?)\\s*(?<sign>[<>])=?"
              + "\\s*(?<number>\\d{1,12}(?:\\.\\d{1,3})?)\\s*(?<unit>us|ms|s|%|)");

  public Slo {
    Objects.requireNonNull(figure, "figure is null");
    if (!(limit > 0 && Double.isFinite(limit))) {
      throw new IllegalArgumentException("the limit of a target must be > 0, got: " + limit);
    }
  }

  /** Creates an objective that names no custom test. */
  public Slo(@Nullable Operation operation, Figure figure, double limit) {
    this(operation, figure, limit, null);
  }

  /** The figures that an objective can limit. */
  public enum Figure {
    /** Successful requests per second; the limit is a minimum. */
    QPS("qps", "qps"),
    /** Mean response time. */
    MEAN("mean", "latency.mean"),
    /** Median response time. */
    P50("p50", "latency.p50"),
    /** 90th percentile response time. */
    P90("p90", "latency.p90"),
    /** 99th percentile response time. */
    P99("p99", "latency.p99"),
    /** 99.9th percentile response time. */
    P999("p99.9", "latency.p99.9"),
    /** The longest response time. */
    MAX("max", "latency.max"),
    /** The share of requests that fail, in percent. */
    ERRORS("errors", "errors");

    private final String label;
    private final String metric;

    Figure(String label, String metric) {
      this.label = label;
      this.metric = metric;
    }

    /** Returns the name used in an objective, such as {@code p99}. */
    public String label() {
      return label;
    }

    /** Returns the metric name, such as {@code latency.p99}. */
    public String metric() {
      return metric;
    }

    /** Returns whether the limit is a maximum rather than a minimum. */
    public boolean atMost() {
      return this != QPS;
    }

    private boolean takes(String unit) {
      return switch (this) {
        case QPS -> unit.isEmpty();
        case ERRORS -> unit.equals("%");
        default -> !unit.isEmpty() && !unit.equals("%");
      };
    }

    private String form() {
      return switch (this) {
        case QPS -> " needs a lower limit without a unit, like >1000";
        case ERRORS -> " needs an upper limit in percent, like <0.1%";
        default -> " needs an upper limit with a time unit, like <50ms";
      };
    }

    private String unit() {
      return switch (this) {
        case QPS -> "";
        case ERRORS -> "%";
        default -> "ms";
      };
    }

    private static Optional<Figure> labelled(String label) {
      return Arrays.stream(values()).filter(figure -> figure.label.equals(label)).findFirst();
    }
  }

  /**
   * Parses an objective.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static Slo parse(String text) {
    Matcher custom = CUSTOM.matcher(text.strip());
    String test = custom.lookingAt() ? custom.group("test") : null;
    String unnamed = test == null ? text.strip() : custom.replaceFirst(Operation.CALL.label());
    Matcher matcher = FORM.matcher(unnamed.toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "a target must be a metric and a limit, like put.p99<50ms, errors<0.1% or range.qps>1000,"
              + " got: '"
              + text
              + "'");
    }
    Figure figure =
        Figure.labelled(matcher.group("figure"))
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "the metric of a target must be one of "
                            + Arrays.stream(Figure.values())
                                .map(Figure::label)
                                .collect(Collectors.joining(", "))
                            + ", got: "
                            + text));
    String unit = matcher.group("unit");
    if (!figure.takes(unit) || figure.atMost() != matcher.group("sign").equals("<")) {
      throw new IllegalArgumentException(figure.label + figure.form() + ", got: " + text);
    }
    // a rate or a percentage needs no conversion
    double factor = GoDuration.parseNs("1" + unit).map(ns -> ns / NS_PER_MS).orElse(1.0);
    double limit = Double.parseDouble(matcher.group("number")) * factor;
    return new Slo(
        operation(matcher.group("operation")), figure, Math.rint(limit * 1000) / 1000, test);
  }

  private static @Nullable Operation operation(@Nullable String label) {
    if (label == null) {
      return null;
    }
    return Arrays.stream(Operation.values())
        .filter(operation -> operation.label().equals(label))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the operation of a target must be one of "
                        + Arrays.stream(Operation.values())
                            .map(Operation::label)
                            .collect(Collectors.joining(", "))
                        + ", got: "
                        + label));
  }

  /** Returns the operation that this objective applies to; empty for all operations. */
  public Optional<Operation> only() {
    return Optional.ofNullable(operation);
  }

  /** Returns whether this objective applies to a test, or to any of its operations. */
  public boolean concerns(Scenario scenario) {
    return test != null
        ? scenario.custom() && scenario.name().equals(test)
        : only().stream().allMatch(scenario.operations()::contains);
  }

  /** Returns whether this objective applies to a row of a result, which has one operation. */
  public boolean appliesTo(Scenario row) {
    return only().stream().allMatch(row.operation()::equals) && (test == null || concerns(row));
  }

  /** Returns whether the value meets this objective. NaN never does. */
  public boolean isMetBy(double value) {
    return figure.atMost() ? value <= limit : value >= limit;
  }

  /** Formats this objective for {@link #parse}, such as {@code put.p99<50ms}. */
  public String text() {
    String number =
        limit == Math.rint(limit)
            ? String.format(Locale.ROOT, "%.0f", limit)
            : String.format(Locale.ROOT, "%.3f", limit).replaceFirst("0+$", "");
    return (operation == null
            ? ""
            : operation.label() + (test == null ? "" : "(" + test + ")") + ".")
        + figure.label
        + (figure.atMost() ? "<" : ">")
        + number
        + figure.unit();
  }
}
