package org.etcdbench.core.profile;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.ValueParser;
import org.etcdbench.core.util.NumberRange;

/** Reads typed values from one YAML map, recording errors as problems. */
final class Section {
  private static final Pattern THOUSANDS = Pattern.compile("\\d{1,3}(,\\d{3}){1,4}");

  private final String prefix;
  private final MapNode map;
  private final Problems problems;

  private Section(String prefix, MapNode map, Problems problems) {
    this.prefix = prefix;
    this.map = map;
    this.problems = problems;
  }

  /** Creates a section and reports any key that is not allowed. */
  static Section of(MapNode map, List<String> allowed, Problems problems) {
    return withAnyKeys(map, problems).allow(allowed);
  }

  static Section withAnyKeys(MapNode map, Problems problems) {
    return new Section("", map, problems);
  }

  /** Returns the nested section under a key, or an empty section if the key is absent. */
  Section inner(String key, List<String> allowed) {
    String example = allowed.contains("time") ? "{time: 1s}" : "{" + allowed.get(0) + ": ...}";
    return nested(key, example).allow(allowed);
  }

  /** Like {@link #inner}, for a map whose keys the user chooses. */
  Section innerWithAnyKeys(String key) {
    return nested(key, "{NAME: VALUE}");
  }

  private Section nested(String key, String example) {
    Node value = node(key).orElseGet(() -> (Node) new MapNode(map.place(), List.of()));
    if (value instanceof MapNode found) {
      return new Section(prefix + key + ".", found, problems);
    }
    problems.add(
        value.place(),
        prefix
            + key
            + " must be a map, got: "
            + value.kind()
            + "; write it like "
            + key
            + ": "
            + example);
    return new Section(prefix + key + ".", new MapNode(value.place(), List.of()), problems);
  }

  private Section allow(List<String> allowed) {
    for (MapNode.Entry entry : map.entries()) {
      if (!allowed.contains(entry.key())) {
        problems.add(entry.place(), UnknownKeys.inFile(entry.key(), allowed));
      }
    }
    return this;
  }

  SourceLocation place() {
    return map.place();
  }

  Optional<Node> node(String key) {
    return map.find(key).map(MapNode.Entry::value);
  }

  List<String> keys() {
    return map.entries().stream().map(MapNode.Entry::key).toList();
  }

  boolean has(String key) {
    return map.find(key).isPresent();
  }

  /** Reports a problem at the later key if both keys are present. */
  void exclude(String one, String other) {
    if (has(one) && has(other)) {
      SourceLocation place = map.find(one).orElseThrow().place();
      problems.add(
          place.orLater(map.find(other).orElseThrow().place()),
          prefix + one + " and " + prefix + other + " are mutually exclusive; remove one");
    }
  }

  /** Reports a problem at the key, if the key is present. */
  void report(String key, String what) {
    map.find(key).ifPresent(entry -> problems.add(entry.place(), prefix + what));
  }

  void reportAt(SourceLocation place, String what) {
    problems.add(place, prefix + what);
  }

  /** Reads a list of maps, reporting any other value as a problem. */
  List<Section> maps(String key, List<String> allowed) {
    Optional<Node> node = node(key);
    if (node.isEmpty()) {
      return List.of();
    }
    if (!(node.get() instanceof ListNode list) || list.items().isEmpty()) {
      problems.add(node.get().place(), prefix + key + " must be a non-empty list of maps");
      return List.of();
    }
    List<Section> maps = new ArrayList<>();
    for (Node item : list.items()) {
      if (item instanceof MapNode found) {
        maps.add(new Section(prefix + key + ".", found, problems).allow(allowed));
      } else {
        problems.add(item.place(), prefix + key + " must contain only maps, got: " + item.kind());
      }
    }
    return maps;
  }

  /** Runs a parser for the whole section, reporting a failure at the section's location. */
  <T> Optional<T> whole(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (IllegalArgumentException e) {
      problems.add(place(), String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /** Reads a setting's value, or its list of values if it accepts one. */
  <T> Axis<T> read(Setting<T> setting) {
    return setting.acceptsList() ? axis(setting.key(), setting.parser()) : single(setting);
  }

  /** Reads a single value or a non-empty list. */
  <T> Axis<T> axis(String key, ValueParser<T> parser) {
    if (node(key).orElse(null) instanceof ListNode list && list.items().isEmpty()) {
      problems.add(list.place(), prefix + key + " must have at least one value, got: []");
      return new Axis<>(true, true, List.of());
    }
    return list(key, parser);
  }

  /** Reads a single value or a possibly empty list. */
  <T> Axis<T> list(String key, ValueParser<T> parser) {
    Optional<Node> node = node(key);
    if (node.isEmpty()) {
      return Axis.absent();
    }
    return node.get() instanceof ListNode list
        ? values(key, list.items(), parser)
        : values(key, List.of(node.get()), suggestingList(parser, node.get().place()));
  }

  private static <T> ValueParser<T> suggestingList(ValueParser<T> parser, SourceLocation place) {
    return (name, text) -> {
      try {
        return parser.parse(name, text);
      } catch (IllegalArgumentException e) {
        List<String> items = intendedItems(name, text);
        if (items.isEmpty()) {
          throw e;
        }
        String list =
            place.overrides() ? String.join(",", items) : "[" + String.join(", ", items) + "]";
        throw new IllegalArgumentException(
            e.getMessage() + "; for several values, write " + list, e);
      }
    };
  }

  /** YAML reads both {@code 3,5,7} and {@code 3-7} as one value. Empty for other text. */
  private static List<String> intendedItems(String key, String text) {
    String list =
        NumberRange.of(text)
            .map(
                range ->
                    key.equals(Settings.MEMBERS.key()) ? range.asClusterSizes() : range.asEnds())
            .orElse(THOUSANDS.matcher(text).matches() ? "" : text);
    return list.contains(",")
        ? Splitter.on(',').trimResults().omitEmptyStrings().splitToList(list)
        : List.of();
  }

  <T> Axis<T> single(Setting<T> setting) {
    return single(setting.key(), setting.parser());
  }

  /** Reads exactly one value. */
  <T> Axis<T> single(String key, ValueParser<T> parser) {
    return node(key).map(node -> values(key, List.of(node), parser)).orElseGet(Axis::absent);
  }

  private <T> Axis<T> values(String key, List<Node> items, ValueParser<T> parser) {
    List<Axis.Located<T>> values = new ArrayList<>();
    CommaSplitNumber.in(items)
        .ifPresent(split -> problems.add(split.place(), prefix + key + ": " + split.message()));
    for (Node item : items) {
      parsed(key, item, parser).ifPresent(v -> values.add(new Axis.Located<>(v, item.place())));
    }
    return new Axis<>(true, values.size() < items.size(), values);
  }

  private <T> Optional<T> parsed(String key, Node item, ValueParser<T> parser) {
    if (!(item instanceof ScalarNode scalar) || scalar.absent()) {
      boolean empty =
          item instanceof ScalarNode || (item instanceof ListNode list && list.items().isEmpty());
      String wanted = empty ? "a value" : "a single value";
      problems.add(item.place(), prefix + key + " needs " + wanted + " here, got: " + item.kind());
      return Optional.empty();
    }
    try {
      return Optional.of(parser.parse(prefix + key, scalar.text()));
    } catch (IllegalArgumentException e) {
      problems.add(item.place(), String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }
}
