package org.etcdbench.core.profile;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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
  private final List<String> allowed;
  private final Problems problems;

  /** Reports any key that is not allowed. */
  private Section(String prefix, MapNode map, List<String> allowed, Problems problems) {
    this.prefix = prefix;
    this.map = map;
    this.allowed = allowed;
    this.problems = problems;
    for (MapNode.Entry entry : map.entries()) {
      if (!allowed.contains(entry.key())) {
        problems.add(entry.place(), UnknownKeys.inFile(entry.key(), allowed));
      }
    }
  }

  /** Creates a section and reports any key that is not allowed. */
  static Section of(MapNode map, List<String> allowed, Problems problems) {
    return new Section("", map, allowed, problems);
  }

  /** Returns a setting's map, or an empty section if the key is absent. */
  Section inner(Setting<?> setting) {
    return inner(setting, Keys.names(setting.entries()));
  }

  /** Like {@link #inner(Setting)}, for a map whose keys are not the declared entries. */
  Section inner(Setting<?> setting, List<String> keys) {
    String example = keys.contains("time") ? "{time: 1s}" : "{" + keys.get(0) + ": ...}";
    return new Section(prefix + setting.name() + ".", nested(setting, example), keys, problems);
  }

  /** Like {@link #inner(Setting)}, for a map whose keys the user chooses. */
  Section innerWithAnyKeys(Setting<?> setting) {
    MapNode found = nested(setting, "{NAME: VALUE}");
    return new Section(prefix + setting.name() + ".", found, found.keys(), problems);
  }

  private MapNode nested(Setting<?> setting, String example) {
    Node value = node(setting).orElseGet(() -> (Node) new MapNode(map.place(), List.of()));
    if (value instanceof MapNode found) {
      return found;
    }
    problems.add(
        value.place(),
        "%s must be a map, got: %s; write it like %s: %s"
            .formatted(prefix + setting.name(), value.kind(), setting.name(), example));
    return new MapNode(value.place(), List.of());
  }

  SourceLocation place() {
    return map.place();
  }

  Optional<Node> node(Setting<?> setting) {
    return map.value(setting);
  }

  private Optional<Node> node(String key) {
    return map.find(key).map(MapNode.Entry::value);
  }

  List<String> keys() {
    return map.keys();
  }

  boolean has(Setting<?> setting) {
    return map.has(setting);
  }

  /** Reports each key that the setting excludes, at the later of the two. */
  private void reportExcluded(Setting<?> setting) {
    for (String other : setting.excluded()) {
      List<MapNode.Entry> both =
          allowed.stream()
              .filter(key -> key.equals(setting.name()) || key.equals(other))
              .flatMap(key -> map.find(key).stream())
              .toList();
      if (both.size() == 2) {
        problems.add(
            both.get(0).place().orLater(both.get(1).place()),
            "%s and %s are mutually exclusive; remove one"
                .formatted(prefix + both.get(0).key(), prefix + both.get(1).key()));
      }
    }
  }

  /** Reports a problem at the key, if the key is present. */
  void report(String key, String what) {
    map.find(key).ifPresent(entry -> problems.add(entry.place(), prefix + what));
  }

  void report(Setting<?> setting, String what) {
    report(setting.name(), what);
  }

  void reportWhole(String what) {
    problems.add(place(), what);
  }

  void reportAt(SourceLocation place, String what) {
    problems.add(place, prefix + what);
  }

  /** Reads a list of maps, reporting any other value as a problem. */
  List<Section> maps(Setting<?> setting) {
    String key = setting.name();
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
        maps.add(new Section(prefix + key + ".", found, Keys.names(setting.entries()), problems));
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
      reportWhole(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /** Reads a setting's value, or its list of values if it accepts one. */
  <T> Axis<T> read(Setting<T> setting) {
    return read(setting, value -> value);
  }

  /** Also converts each value, reporting a failure at the value's location. */
  <T, R> Axis<R> read(Setting<T> setting, Function<T, R> conversion) {
    reportExcluded(setting);
    ValueParser<R> parser =
        (name, text) -> conversion.apply(setting.type().parser().parse(name, text));
    if (setting.acceptsList()) {
      return axis(setting.name(), parser);
    }
    return setting.isList() ? list(setting.name(), parser) : single(setting.name(), parser);
  }

  /** Reads a setting's single value, or its default if it is absent or invalid. */
  <T> T value(Setting<T> setting) {
    return read(setting).only(setting.defaultValue());
  }

  /** Reads a single value or a non-empty list. */
  <T> Axis<T> axis(String key, ValueParser<T> parser) {
    if (node(key).orElse(null) instanceof ListNode list && list.items().isEmpty()) {
      problems.add(list.place(), prefix + key + " must have at least one value, got: []");
      return Axis.invalid();
    }
    return list(key, parser);
  }

  /** Reads a single value or a possibly empty list. */
  private <T> Axis<T> list(String key, ValueParser<T> parser) {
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
