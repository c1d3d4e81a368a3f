package org.etcdbench.core.profile;

import java.time.Duration;
import java.util.Locale;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.setting.ValueParser;
import org.etcdbench.core.scenario.setting.Values;

/**
 * Profile settings for a warm-up or measurement, possibly merged from several maps.
 *
 * @param length the {@code time}, {@code requests} or {@code total} of each iteration
 */
record LengthLayer(Axis<Integer> iterations, Axis<IterationLength> length) {
  private static final String TIME = "time";
  private static final String REQUESTS = "requests";

  private static final String TOTAL = "total";
  static final int ONE_WARMUP = 1;

  private static final Duration WINDOW = Duration.ofSeconds(60);
  private static final Duration LIMIT = Duration.ofMinutes(10);

  static LengthLayer read(Section section, ValueParser<Integer> iterations) {
    section.exclude(TIME, REQUESTS);
    section.exclude(TIME, TOTAL);
    section.exclude(REQUESTS, TOTAL);
    Axis<IterationLength> time =
        section.single(TIME, (n, text) -> new IterationLength.Time(Values.duration(n, text)));
    Axis<IterationLength> requests = section.single(REQUESTS, requests(false));
    Axis<IterationLength> total = section.single(TOTAL, requests(true));
    return new LengthLayer(
        section.single("iterations", iterations), time.over(requests).over(total));
  }

  private static ValueParser<IterationLength> requests(boolean exact) {
    return (name, text) -> new IterationLength.Requests(Values.whole(name, text), exact);
  }

  /** Reads a warm-up, including the optional gate that decides when it ends. */
  static LengthLayer readWarmup(Section section, ValueParser<Integer> iterations) {
    LengthLayer plain = read(section, iterations);
    Axis<Duration> window = section.single("window", Values::duration);
    Axis<Duration> limit = section.single("limit", Values::duration);
    Axis<IterationLength> gated =
        section.single(
            "gate",
            (name, text) ->
                switch (Values.keyword(text)) {
                  case "steady" -> steady(section, plain, window, limit);
                  case TIME, REQUESTS -> byLength(section, plain, Values.keyword(text));
                  default ->
                      throw new IllegalArgumentException(
                          name + " must be time, requests or steady, got: '" + text + "'");
                });
    if (!section.has("gate")) {
      section.report("window", "window applies only to gate: steady");
      section.report("limit", "limit applies only to gate: steady");
    }
    return new LengthLayer(plain.iterations(), gated.over(plain.length()));
  }

  private static IterationLength steady(
      Section section, LengthLayer plain, Axis<Duration> window, Axis<Duration> limit) {
    requireNone(
        section, "%s cannot be combined with gate: steady; use window and limit", TIME, REQUESTS);
    int iterations = plain.iterations().only(ONE_WARMUP);
    if (iterations != ONE_WARMUP) {
      throw new IllegalArgumentException(notOneWarmup(iterations));
    }
    return new IterationLength.Steady(window.only(WINDOW), limit.only(LIMIT));
  }

  private static IterationLength byLength(Section section, LengthLayer plain, String gate) {
    requireNone(section, "%s applies only to gate: steady", "window", "limit");
    requireNone(
        section, "%s cannot be combined with gate: " + gate, gate.equals(TIME) ? REQUESTS : TIME);
    if (plain.length().values().isEmpty()) {
      throw new IllegalArgumentException("warmup.gate " + gate + " needs warmup." + gate);
    }
    return plain.length().values().get(0).value();
  }

  private static void requireNone(Section section, String message, String... keys) {
    for (String key : keys) {
      if (section.has(key)) {
        throw new IllegalArgumentException("warmup: " + String.format(Locale.ROOT, message, key));
      }
    }
  }

  LengthLayer over(LengthLayer below) {
    return new LengthLayer(iterations.over(below.iterations), length.over(below.length));
  }

  static String notOneWarmup(int iterations) {
    return "warmup.iterations must be 1 with gate: steady, which runs a single warm-up until the load is steady, got: "
        + iterations;
  }

  /** Applies defaults. A steady-state warm-up runs once, whatever count it inherits. */
  Iterations orDefault(int count, IterationLength otherwise) {
    IterationLength each = length.only(otherwise);
    boolean gated = each instanceof IterationLength.Steady;
    return new Iterations(gated ? ONE_WARMUP : iterations.only(count), each);
  }
}
