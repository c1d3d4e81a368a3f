package org.etcdbench.core.profile;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Settings;

/** Applies {@code -p} overrides: removes each key everywhere and sets it at the top level. */
final class Overrides {
  /** The number of parts in the longest keys, such as {@code etcd.env.GOGC}. */
  private static final int MAX_DEPTH = 3;

  private final Problems problems;
  private final List<Placed> known = new ArrayList<>();
  private final Set<String> displaced = new HashSet<>();

  private record Placed(ProfileOverride override, SourceLocation place) {
    String key() {
      return override.key();
    }

    Node value() {
      List<Node> items = new ArrayList<>();
      override.values().forEach(text -> items.add(new ScalarNode(place, text, false)));
      return items.size() == 1 ? items.get(0) : new ListNode(place, items);
    }
  }

  private Overrides(Problems problems) {
    this.problems = problems;
  }

  static MapNode apply(MapNode root, List<ProfileOverride> overrides, Problems problems) {
    Overrides self = new Overrides(problems);
    for (int i = 0; i < overrides.size(); i++) {
      self.accept(overrides.get(i), SourceLocation.of(overrides.get(i), i));
    }
    MapNode result = self.stripped(root, "");
    for (Placed placed : self.known) {
      result = insert(result, List.of(placed.key().split("\\.", MAX_DEPTH)), placed);
    }
    return result;
  }

  private void accept(ProfileOverride override, SourceLocation place) {
    String key = override.key();
    if (!Keys.OVERRIDE.contains(key) && MemberSettings.of(key).isEmpty()) {
      problems.add(place, UnknownKeys.inOverride(key));
    } else if (known.stream().anyMatch(p -> p.key().equals(key))) {
      problems.add(
          place, "'" + key + "' is specified twice; put multiple values in one option: name=v1,v2");
    } else {
      known.add(new Placed(override, place));
      displaced.add(key);
      Settings.overridable().stream()
          .filter(setting -> setting.key().equals(key))
          .forEach(setting -> displaced.addAll(setting.displaced()));
    }
  }

  private MapNode stripped(MapNode map, String prefix) {
    List<MapNode.Entry> kept = new ArrayList<>();
    for (MapNode.Entry entry : map.entries()) {
      if (!displaced.contains(prefix + entry.key())) {
        kept.add(new MapNode.Entry(entry.key(), entry.place(), strippedValue(entry)));
      }
    }
    return new MapNode(map.place(), kept);
  }

  private Node strippedValue(MapNode.Entry entry) {
    if (entry.value() instanceof MapNode map) {
      return stripped(map, entry.key() + ".");
    }
    if (entry.key().equals(NestedSettings.MIX.key())
        && displaced.contains(NestedSettings.PHASES.key())
        && entry.value() instanceof ListNode calls) {
      // Removing the phases also removes calls that are limited to a phase.
      return new ListNode(
          calls.place(),
          calls.items().stream()
              .filter(call -> !(call instanceof MapNode map && map.has(NestedSettings.CALL_PHASE)))
              .toList());
    }
    if (entry.key().equals(Settings.SCENARIOS.key()) && entry.value() instanceof ListNode list) {
      List<Node> items = new ArrayList<>();
      for (Node item : list.items()) {
        items.add(item instanceof MapNode map ? stripped(map, "") : item);
      }
      return new ListNode(list.place(), items);
    }
    return entry.value();
  }

  /** Sets the value at a path below {@code root}, creating any missing maps. */
  private static MapNode insert(MapNode root, List<String> path, Placed placed) {
    String outer = path.get(0);
    if (path.size() == 1) {
      return root.with(new MapNode.Entry(outer, placed.place(), placed.value()));
    }
    MapNode.Entry entry =
        root.find(outer)
            .orElseGet(
                () ->
                    new MapNode.Entry(
                        outer, placed.place(), new MapNode(placed.place(), List.of())));
    // Keep a value that should be a map but is not, so that validation reports it.
    return entry.value() instanceof MapNode map
        ? root.with(
            new MapNode.Entry(
                outer, entry.place(), insert(map, path.subList(1, path.size()), placed)))
        : root;
  }
}
