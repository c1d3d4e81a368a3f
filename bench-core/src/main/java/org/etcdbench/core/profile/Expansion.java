package org.etcdbench.core.profile;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;

/** Expands a valid, merged layer into the Cartesian product of its lists. */
final class Expansion {
  /** A mix is one test, and the ID of a named mix would not show these. */
  private static final Set<Setting<?>> SINGLE_IN_A_MIX =
      Set.of(Settings.CONSISTENCY, Settings.LIMIT);

  private Expansion() {}

  /** Returns the scenarios. One occurs several times if a list does not apply to it. */
  static List<Scenario> of(Layer layer, long seed, int learners) {
    List<Layer> combinations = List.of(withLoads(layer));
    for (Setting<?> setting : Settings.ALL) {
      if (!(layer.mix().calls().given() && SINGLE_IN_A_MIX.contains(setting))) {
        combinations = combinations.stream().flatMap(one -> each(setting, one)).toList();
      }
    }
    return combinations.stream()
        .map(one -> new Combination(one, seed, learners).scenario())
        .toList();
  }

  /** Returns an upper bound on the number of scenarios, as a double to avoid overflow. */
  static double size(Layer layer) {
    return withLoads(layer).axes().values().stream()
        .mapToDouble(axis -> axis.values().size())
        .reduce(1, (a, b) -> a * b);
  }

  /** Replaces the lists that make up a load with one list of whole loads. */
  private static Layer withLoads(Layer layer) {
    return layer.with(Settings.LOAD, new Axis<>(true, false, layer.load().loads()));
  }

  private static <T> Stream<Layer> each(Setting<T> setting, Layer layer) {
    Axis<T> axis = layer.get(setting);
    return axis.given() && axis.values().size() != 1
        ? axis.plain().stream().map(value -> layer.with(setting, Axis.of(value)))
        : Stream.of(layer);
  }
}
