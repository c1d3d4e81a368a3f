package org.etcdbench.core.profile;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.etcdbench.core.profile.Axis.Located;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code phases}. Each entry is a constant rate, a ramp or a series of equally long steps.
 * Phases are consecutive unless {@code at} sets a start time.
 */
final class PhaseReader {
  private static final List<Setting<Double>> SHAPES =
      List.of(NestedSettings.PHASE_RATE, NestedSettings.PHASE_RAMP, NestedSettings.PHASE_STEPS);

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
    if (!section.has(NestedSettings.PHASES)) {
      return Axis.absent();
    }
    PhaseReader reader = new PhaseReader(rated);
    List<Section> maps = section.maps(NestedSettings.PHASES);
    maps.forEach(reader::phase);
    if (reader.broken || maps.isEmpty()) {
      return Axis.invalid();
    }
    SourceLocation place = section.node(NestedSettings.PHASES).orElseThrow().place();
    return maps.get(0)
        .<Rate>whole(() -> new Rate.Phases(reader.phases))
        .map(rate -> new Axis<>(true, false, List.of(new Located<>(rate, place))))
        .orElseGet(Axis::invalid);
  }

  private void phase(Section map) {
    List<Setting<Double>> shapes = SHAPES.stream().filter(map::has).toList();
    Axis<Duration> at = map.read(NestedSettings.PHASE_AT);
    Axis<Duration> time = map.read(NestedSettings.PHASE_TIME);
    Axis<Double> rates =
        shapes.size() == 1
            ? map.axis(shapes.get(0).name(), shapes.get(0).type().parser())
            : Axis.absent();
    Axis<String> name = map.read(NestedSettings.PHASE_NAME);
    Map<String, Double> factors = factors(map);
    Optional<Duration> begins = map.whole(() -> begin(map, shapes, at.only(end)));
    if (begins.isEmpty() || at.broken() || time.broken() || rates.broken() || name.broken()) {
      broken = true;
      return;
    }
    end = begins.get();
    PhaseSettings settings =
        new PhaseSettings(map, time.first().orElseThrow(), name.first().orElse(null), factors);
    List<Double> values = rated ? List.of(1.0) : rates.plain();
    if (map.has(NestedSettings.PHASE_RAMP)) {
      if (values.size() == 2) {
        add(settings, values.get(0), values.get(1));
      } else {
        refuse(map, "ramp must be two rates, [from, to], got: " + values.size());
      }
    } else if (values.size() == 1 || map.has(NestedSettings.PHASE_STEPS)) {
      values.forEach(rate -> add(settings, rate, rate));
    } else {
      refuse(map, "rate must be a single value; use steps for a sequence of rates");
    }
  }

  private void refuse(Section map, String reason) {
    map.reportWhole(reason);
    broken = true;
  }

  /** The settings of a phase other than its rates. */
  private record PhaseSettings(
      Section map, Duration length, @Nullable String name, Map<String, Double> factors) {}

  /** Reads the phase's rate multipliers, by key set name. */
  private Map<String, Double> factors(Section map) {
    Map<String, Double> factors = new TreeMap<>();
    if (map.node(NestedSettings.PHASE_FACTOR).orElse(null) instanceof MapNode) {
      Section inner = map.innerWithAnyKeys(NestedSettings.PHASE_FACTOR);
      for (String key : inner.keys()) {
        Axis<Double> factor = inner.single(key, NestedSettings.PHASE_FACTOR.type().parser());
        broken |= factor.broken();
        factors.put(key, factor.only(1.0));
      }
    } else if (map.has(NestedSettings.PHASE_FACTOR)) {
      map.report(NestedSettings.PHASE_FACTOR, "factor must be a map like { pods: 10 }");
      broken = true;
    }
    return factors;
  }

  private Duration begin(Section map, List<Setting<Double>> shapes, Duration at) {
    if (rated && !shapes.isEmpty()) {
      throw new IllegalArgumentException(
          "a phase cannot set a rate when the mix calls have rates; use factor to scale them");
    }
    if (!rated && shapes.size() != 1) {
      throw new IllegalArgumentException(
          "a phase needs exactly one of rate, ramp: [from, to] or steps: [...], got: "
              + (shapes.isEmpty() ? "none" : String.join(" and ", Keys.names(shapes))));
    }
    if (!map.has(NestedSettings.PHASE_TIME)) {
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

  private void add(PhaseSettings settings, double from, double to) {
    Map<String, Double> factors = settings.factors().isEmpty() ? null : settings.factors();
    settings
        .map()
        .whole(() -> new Phase(end, settings.length(), from, to, settings.name(), factors))
        .ifPresentOrElse(phases::add, () -> broken = true);
    end = end.plus(settings.length());
  }
}
