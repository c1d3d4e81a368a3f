package org.etcdbench.core.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.setting.Setting;

/** A YAML map with distinct keys, in file order. */
record MapNode(SourceLocation place, List<Entry> entries) implements Node {

  /** A map entry, with the source location of its key. */
  record Entry(String key, SourceLocation place, Node value) {}

  MapNode {
    entries = List.copyOf(entries);
  }

  @Override
  public String kind() {
    return "a map";
  }

  Optional<Entry> find(String key) {
    return entries.stream().filter(e -> e.key().equals(key)).findFirst();
  }

  List<String> keys() {
    return entries.stream().map(Entry::key).toList();
  }

  Optional<Node> value(Setting<?> setting) {
    return find(setting.name()).map(Entry::value);
  }

  boolean has(Setting<?> setting) {
    return value(setting).isPresent();
  }

  /** The maps in a setting's list; empty if its value is no list. */
  Stream<MapNode> maps(Setting<?> setting) {
    return value(setting).orElse(null) instanceof ListNode list
        ? list.items().stream().filter(MapNode.class::isInstance).map(MapNode.class::cast)
        : Stream.empty();
  }

  /** Returns a copy with the entry appended, removing any entry with the same key. */
  MapNode with(Entry entry) {
    List<Entry> changed = new ArrayList<>(entries);
    changed.removeIf(e -> e.key().equals(entry.key()));
    changed.add(entry);
    return new MapNode(place, changed);
  }
}
