package org.etcdbench.core.profile;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.StatedValue;
import org.etcdbench.core.scenario.setting.StatedValue.Origin;

/** Lists the values in a profile's tree, without interpreting them. */
final class StatedValues {
  /** The keys that a call of a mix accepts although its operation may not use them. */
  private static final List<Setting<?>> OPTIONAL_IN_CALLS =
      List.of(Settings.CONSISTENCY, Settings.LIMIT);

  private StatedValues() {}

  static List<StatedValue> in(MapNode top) {
    Stream<StatedValue> ofScenarios =
        top.maps(Settings.SCENARIOS).flatMap(scenario -> in(scenario, Origin.SCENARIO));
    return Stream.concat(in(top, Origin.TOP_LEVEL), ofScenarios).distinct().toList();
  }

  private static Stream<StatedValue> in(MapNode map, Origin origin) {
    Stream<StatedValue> ofCalls =
        map.maps(NestedSettings.MIX)
            .flatMap(call -> own(call, Origin.SCENARIO))
            .filter(value -> OPTIONAL_IN_CALLS.contains(value.setting()));
    return Stream.concat(own(map, origin), ofCalls);
  }

  private static Stream<StatedValue> own(MapNode map, Origin origin) {
    return map.entries().stream()
        .flatMap(
            entry ->
                Settings.of(entry.key()).stream()
                    .flatMap(setting -> of(setting, entry.value(), origin)));
  }

  private static Stream<StatedValue> of(Setting<?> setting, Node value, Origin origin) {
    String key = setting.key();
    if (value instanceof MapNode map) {
      return map.entries().stream()
          .map(
              entry ->
                  new StatedValue(
                      setting, key + "." + entry.key(), "", from(entry.value(), origin)));
    }
    List<Node> items = value instanceof ListNode list ? list.items() : List.of(value);
    return items.stream()
        .map(
            item ->
                new StatedValue(
                    setting,
                    key,
                    item instanceof ScalarNode scalar ? scalar.text() : "",
                    from(item, origin)));
  }

  private static Origin from(Node value, Origin ofMap) {
    return value.place().overrides() ? Origin.OVERRIDE : ofMap;
  }
}
