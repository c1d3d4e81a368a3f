package org.etcdbench.core.profile;

import static com.google.common.base.Preconditions.checkArgument;
import static org.etcdbench.core.scenario.setting.NestedSettings.WARMUP_LIMIT;
import static org.etcdbench.core.scenario.setting.NestedSettings.WARMUP_REQUESTS;
import static org.etcdbench.core.scenario.setting.NestedSettings.WARMUP_TIME;
import static org.etcdbench.core.scenario.setting.NestedSettings.WARMUP_WINDOW;

import java.time.Duration;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;

/**
 * Profile settings for a warm-up or measurement, possibly merged from several maps.
 *
 * @param length the {@code time}, {@code requests} or {@code total} of each iteration
 */
record LengthLayer(Axis<Integer> iterations, Axis<IterationLength> length) {
  static final int ONE_WARMUP = 1;

  static LengthLayer readMeasurement(Section section) {
    return new LengthLayer(
        section.read(NestedSettings.MEASUREMENT_ITERATIONS),
        timeOrRequests(
                section, NestedSettings.MEASUREMENT_TIME, NestedSettings.MEASUREMENT_REQUESTS)
            .over(
                section.read(
                    NestedSettings.MEASUREMENT_TOTAL,
                    count -> new IterationLength.Requests(count, true))));
  }

  private static Axis<IterationLength> timeOrRequests(
      Section section, Setting<Duration> time, Setting<Long> requests) {
    Axis<IterationLength> timed = section.read(time, IterationLength.Time::new);
    return timed.over(section.read(requests, count -> new IterationLength.Requests(count, false)));
  }

  /** Reads a warm-up, including the optional gate that decides when it ends. */
  static LengthLayer readWarmup(Section section) {
    Axis<Integer> iterations = section.read(NestedSettings.WARMUP_ITERATIONS);
    Axis<IterationLength> plain = timeOrRequests(section, WARMUP_TIME, WARMUP_REQUESTS);
    Duration window = section.value(WARMUP_WINDOW);
    Duration limit = section.value(WARMUP_LIMIT);
    Axis<IterationLength> gated =
        section.read(
            NestedSettings.WARMUP_GATE,
            gate ->
                gate.equals("steady")
                    ? steady(section, iterations.only(ONE_WARMUP), window, limit)
                    : byLength(section, plain, gate));
    if (!section.has(NestedSettings.WARMUP_GATE)) {
      section.report(WARMUP_WINDOW, "window applies only to gate: steady");
      section.report(WARMUP_LIMIT, "limit applies only to gate: steady");
    }
    return new LengthLayer(iterations, gated.over(plain));
  }

  private static IterationLength steady(
      Section section, int iterations, Duration window, Duration limit) {
    requireNone(
        section,
        "cannot be combined with gate: steady; use window and limit",
        WARMUP_TIME,
        WARMUP_REQUESTS);
    if (iterations != ONE_WARMUP) {
      throw new IllegalArgumentException(notOneWarmup(iterations));
    }
    return new IterationLength.Steady(window, limit);
  }

  private static IterationLength byLength(
      Section section, Axis<IterationLength> plain, String gate) {
    requireNone(section, "applies only to gate: steady", WARMUP_WINDOW, WARMUP_LIMIT);
    requireNone(
        section,
        "cannot be combined with gate: " + gate,
        gate.equals(WARMUP_TIME.name()) ? WARMUP_REQUESTS : WARMUP_TIME);
    checkArgument(!plain.values().isEmpty(), "warmup.gate %s needs warmup.%s", gate, gate);
    return plain.first().orElseThrow();
  }

  private static void requireNone(Section section, String reason, Setting<?>... settings) {
    for (Setting<?> setting : settings) {
      checkArgument(!section.has(setting), "warmup: %s %s", setting.name(), reason);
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
  Iterations orDefault(int count, Setting<Duration> time) {
    IterationLength each = length.only(new IterationLength.Time(time.defaultValue()));
    boolean gated = each instanceof IterationLength.Steady;
    return new Iterations(gated ? ONE_WARMUP : iterations.only(count), each);
  }
}
