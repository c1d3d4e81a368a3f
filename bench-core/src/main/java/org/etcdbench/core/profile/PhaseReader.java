package org.etcdbench.core.profile;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.setting.ScenarioBounds;
import org.etcdbench.core.scenario.setting.Values;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code phases}. Each entry is a constant rate, a ramp or a series of equally long steps.
 * Phases are consecutive unless {@code at} sets a start time.
 */
final class PhaseReader {
  private static final List<String> SHAPES = List.of("rate", "ramp", "steps");

  private final List<Phase> phases = new ArrayList<>();
  private Duration end = Duration.ZERO;
  private final boolean rated;
  private boolean broken;

  private PhaseReader(boolean rated) {
    this.rated = rated;
  }

  /**
   * Reads all phases. The axis is broken if any phase is invalid.
   *
   * @param rated whether the mix's calls have rates, in which case phases must not
   */
  static Axis<Rate> read(Section section, boolean rated) {
    if (!section.has("phases")) {
      return Axis.absent();
    }
    PhaseReader reader = new PhaseReader(rated);
    List<Section> maps = section.maps("phases", Keys.PHASE);
    maps.forEach(reader::phase);
    if (reader.broken || maps.isEmpty()) {
      return new Axis<>(true, true, List.of());
    }
    SourceLocation place = section.node("phases").orElseThrow().place();
    return maps.get(0)
        .<Rate>whole(() -> new Rate.Phases(reader.phases))
        .map(rate -> new Axis<>(true, false, List.of(new Located<>(rate, place))))
        .orElseGet(() -> new Axis<>(true, true, List.of()));
  }

  private void phase(Section map) {
    List<String> shapes = SHAPES.stream().filter(map::has).toList();
    Axis<Duration> at = map.single("at", Values::duration);
    Axis<IterationLength.Time> time =
        map.single("time", (n, text) -> new IterationLength.Time(Values.duration(n, text)));
    Axis<Double> rates =
        shapes.size() == 1 ? map.axis(shapes.get(0), ScenarioBounds.RATE) : Axis.absent();
    Axis<String> name = map.single("name", Values.text(Call.NAME, "letters, digits, '-' and '_'"));
    Map<String, Double> factors = factors(map);
    Optional<Duration> begins = map.whole(() -> begin(map, shapes, at.only(end)));
    if (begins.isEmpty() || at.broken() || time.broken() || rates.broken() || name.broken()) {
      broken = true;
      return;
    }
    end = begins.get();
    Duration length = time.values().get(0).value().duration();
    List<Double> values = rated ? List.of(1.0) : rates.plain();
    PhaseSettings settings =
        new PhaseSettings(map, length, name.given() ? name.only("") : null, factors);
    switch (rated ? "rate" : shapes.get(0)) {
      case "rate" -> add(settings, values, 1, false);
      case "ramp" -> add(settings, values, 2, true);
      default -> add(settings, values, values.size(), false);
    }
  }

  /** The settings of a phase other than its rates. */
  private record PhaseSettings(
      Section map, Duration length, @Nullable String name, Map<String, Double> factors) {}

  /** Reads the phase's rate multipliers, by key set name. */
  private Map<String, Double> factors(Section map) {
    Map<String, Double> factors = new TreeMap<>();
    if (map.node("factor").orElse(null) instanceof MapNode given) {
      List<String> keys = given.entries().stream().map(MapNode.Entry::key).toList();
      Section inner = map.inner("factor", keys);
      for (String key : keys) {
        Axis<Double> factor = inner.single(key, PhaseReader::factor);
        broken |= factor.broken();
        factors.put(key, factor.only(1.0));
      }
    } else if (map.has("factor")) {
      map.report("factor", "factor must be a map like { pods: 10 }");
      broken = true;
    }
    return factors;
  }

  private static double factor(String name, String text) {
    double value = Values.decimal(name, text);
    if (value < 0) {
      throw new IllegalArgumentException(name + " must be >= 0, got: " + text);
    }
    return value;
  }

  private Duration begin(Section map, List<String> shapes, Duration at) {
    if (rated && !shapes.isEmpty()) {
      throw new IllegalArgumentException(
          "a phase cannot set a rate when the mix calls have rates; use factor to scale them");
    }
    if (!rated && shapes.size() != 1) {
      throw new IllegalArgumentException(
          "a phase needs exactly one of rate, ramp: [from, to] or steps: [...], got: "
              + (shapes.isEmpty() ? "none" : String.join(" and ", shapes)));
    }
    if (!map.has("time")) {
      throw new IllegalArgumentException("a phase needs a time");
    }
    if (at.compareTo(end) < 0) {
      throw new IllegalArgumentException(
          "phases overlap: this phase starts at "
              + Durations.format(at)
              + ", but the previous phase ends at "
              + Durations.format(end));
    }
    return at;
  }

  private void add(PhaseSettings settings, List<Double> rates, int count, boolean ramp) {
    if (rates.size() != count) {
      settings
          .map()
          .whole(
              () -> {
                throw new IllegalArgumentException(
                    ramp
                        ? "ramp must be two rates, [from, to], got: " + rates.size()
                        : "rate must be a single value; use steps for a sequence of rates");
              });
      broken = true;
      return;
    }
    for (int i = 0; i < (ramp ? 1 : count); i++) {
      double from = rates.get(i);
      double to = ramp ? rates.get(1) : from;
      Duration at = end;
      settings
          .map()
          .whole(
              () ->
                  new Phase(
                      at,
                      settings.length(),
                      from,
                      to,
                      settings.name(),
                      settings.factors().isEmpty() ? null : settings.factors()))
          .ifPresentOrElse(phases::add, () -> broken = true);
      end = end.plus(settings.length());
    }
  }
}
