package org.etcdbench.core.scenario;

import static org.etcdbench.core.internal.Units.MS_PER_S;

import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A target of the user's own, a service level objective: {@code put.p99<50ms}, {@code
 * range.qps>1000}, or {@code p99<50ms} for every operation.
 *
 * @param operation that it is for; null if for all, see {@link #only()}
 * @param figure that it limits
 * @param limit milliseconds, requests per second, or percent
 */
public record Slo(@Nullable Operation operation, Figure figure, double limit) {
  private static final Pattern FORM =
      Pattern.compile(
          "(?:(?<operation>[a-z][a-z-]*)\\.)?(?<figure>qps|errors|mean|max|p\\d\\d(?:\\.9)?)\\s*(?<sign>[<>])=?"
              + "\\s*(?<number>\\d{1,12}(?:\\.\\d{1,3})?)\\s*(?<unit>us|ms|s|%)?");

  public Slo {
    Objects.requireNonNull(figure, "figure is null");
    if (!(limit > 0 && Double.isFinite(limit))) {
      throw new IllegalArgumentException("the limit of a target must be > 0, got: " + limit);
    }
  }

  /** What can be limited. */
  public enum Figure {
    /** Successful requests per second, of which there must be more. */
    QPS("qps", "qps"),
    /** Mean response time. */
    MEAN("mean", "latency.mean"),
    /** Median response time. */
    P50("p50", "latency.p50"),
    /** Response time that nine requests in ten have at the most. */
    P90("p90", "latency.p90"),
    /** Response time that 99 requests in 100 have at the most. */
    P99("p99", "latency.p99"),
    /** Response time that 999 requests in 1000 have at the most. */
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

    /** Its name in a target. */
    public String label() {
      return label;
    }

    /** The name of the metric that it is. */
    public String metric() {
      return metric;
    }

    /** Whether less is better, as of all times. */
    public boolean atMost() {
      return this != QPS;
    }

    private boolean takes(@Nullable String unit) {
      return switch (this) {
        case QPS -> unit == null;
        case ERRORS -> "%".equals(unit);
        default -> unit != null && !unit.equals("%");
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
   * Reads a target.
   *
   * @throws IllegalArgumentException saying what one looks like, if it is none
   */
  public static Slo parse(String text) {
    Matcher matcher = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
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
    double limit = Double.parseDouble(matcher.group("number")) * factor(unit);
    return new Slo(operation(matcher.group("operation")), figure, Math.rint(limit * 1000) / 1000);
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

  private static double factor(@Nullable String unit) {
    return switch (unit == null ? "" : unit) {
      case "s" -> MS_PER_S;
      case "us" -> 1 / MS_PER_S;
      default -> 1;
    };
  }

  /** The one operation that it is for; empty if for all. */
  public Optional<Operation> only() {
    return Optional.ofNullable(operation);
  }

  /** Whether a figure of this value is within it; one that is not known is not. */
  public boolean isMetBy(double value) {
    return figure.atMost() ? value <= limit : value >= limit;
  }

  /** As it is written: {@code put.p99<50ms}; {@link #parse} reads it back. */
  public String text() {
    String number =
        limit == Math.rint(limit)
            ? String.format(Locale.ROOT, "%.0f", limit)
            : String.format(Locale.ROOT, "%.3f", limit).replaceFirst("0+$", "");
    return (operation == null ? "" : operation.label() + ".")
        + figure.label
        + (figure.atMost() ? "<" : ">")
        + number
        + figure.unit();
  }
}
