package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.AnySize;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.util.Groups;
import org.jspecify.annotations.Nullable;

/**
 * The heat maps of a result that varies two keys.
 *
 * @param across the key on the horizontal axis
 * @param down the key on the vertical axis
 * @param maps one for each combination of the other keys; at least one
 */
record Sweep(ScenarioKey across, ScenarioKey down, List<Area> maps) {
  private static final List<ScenarioKey> AXES =
      List.of(
          ScenarioKey.CLIENTS,
          ScenarioKey.RATE,
          ScenarioKey.VALUE_SIZE,
          ScenarioKey.KEY_SIZE,
          ScenarioKey.KEY_SPACE,
          ScenarioKey.LIMIT,
          ScenarioKey.TTL,
          ScenarioKey.WATCHERS,
          ScenarioKey.DB_SIZE,
          ScenarioKey.DB_HISTORY,
          ScenarioKey.DB_FREE,
          ScenarioKey.MEMBERS);

  /** Keys whose values are clear without the key's name. */
  private static final Set<ScenarioKey> SELF_DESCRIBING =
      Set.of(
          ScenarioKey.OPERATION,
          ScenarioKey.TARGET,
          ScenarioKey.CONSISTENCY,
          ScenarioKey.ARRIVAL,
          ScenarioKey.DRIVER,
          ScenarioKey.KEY_SET,
          ScenarioKey.MIX);

  /** The number of values that one axis needs if the compared key is an axis. */
  private static final int MIN_STEPS = 3;

  Sweep {
    maps = List.copyOf(maps);
  }

  /**
   * The rows of one heat map.
   *
   * @param name describes the rows and their baseline
   * @param baselineFirst whether the name begins with the baseline, and so continues a title
   */
  record Area(String name, boolean baselineFirst, List<Spot> spots) {
    Area {
      spots = List.copyOf(spots);
    }

    String title(String metric) {
      return metric + (baselineFirst ? " " : ", ") + name;
    }

    /** Whether the load is open, in which case throughput is an input. */
    boolean open() {
      return spots.get(0).row().open();
    }

    /** The values of a key, numbers ascending. */
    List<String> values(ScenarioKey key) {
      List<String> distinct =
          spots.stream().flatMap(spot -> spot.key(key).stream()).distinct().toList();
      return distinct.stream().allMatch(Sweep::isNumber)
          ? distinct.stream().sorted(Comparator.comparingDouble(Double::parseDouble)).toList()
          : distinct;
    }
  }

  /**
   * One cell of a heat map.
   *
   * @param pair the row's comparison with its baseline; null for the baseline itself
   */
  record Spot(Row row, @Nullable Pair pair) {
    Optional<String> key(ScenarioKey key) {
      return row.result().key(key);
    }
  }

  // the rate of a phased load is not a single number
  private static boolean isNumber(String value) {
    return value.matches("\\d+(\\.\\d+)?");
  }

  /** Finds the first two keys whose values form a grid. The compared key is tried last. */
  static Optional<Sweep> of(ReportContext context) {
    List<ScenarioKey> keys = new ArrayList<>(AXES);
    if (comparesAny(context)) {
      keys.remove(context.key());
      keys.add(context.key());
    }
    Set<ScenarioKey> varying =
        Stream.of(ScenarioKey.values())
            .filter(key -> varies(context, key))
            .collect(Collectors.toSet());
    keys.retainAll(varying);
    for (int i = 0; i < keys.size(); i++) {
      for (int j = i + 1; j < keys.size(); j++) {
        List<Area> maps = new Cross(context, varying, keys.get(i), keys.get(j)).maps();
        if (!maps.isEmpty()) {
          return Optional.of(new Sweep(keys.get(i), keys.get(j), maps));
        }
      }
    }
    return Optional.empty();
  }

  /** A part of the variant cannot be an axis, so each variant then gets its own map. */
  private static boolean comparesAny(ReportContext context) {
    return context.pairs().findAny().isPresent()
        && !(context.comparison().key() instanceof ComparedKey.OfParameter);
  }

  private static boolean varies(ReportContext context, ScenarioKey key) {
    return Groups.differ(context.rows().toList(), row -> AnySize.key(row.result(), key));
  }

  /** Arranges rows along two candidate axes. */
  private static final class Cross {
    private final ReportContext context;
    private final ScenarioKey across;
    private final ScenarioKey down;

    /** The other varying keys. Each combination of their values gets its own map. */
    private final List<ScenarioKey> rest;

    Cross(ReportContext context, Set<ScenarioKey> varying, ScenarioKey across, ScenarioKey down) {
      this.context = context;
      this.across = across;
      this.down = down;
      this.rest =
          Stream.of(ScenarioKey.values())
              .filter(key -> key != across && key != down)
              .filter(key -> key != context.key() || !comparesAny(context))
              .filter(key -> varying.contains(key) || key == ScenarioKey.OPERATION)
              .filter(key -> key != ScenarioKey.CONNS || !connsGoWithClients())
              .toList();
    }

    List<Area> maps() {
      Map<String, List<Spot>> spots = new LinkedHashMap<>();
      if (!comparesAny(context)) {
        context.rows().forEach(row -> add(spots, "", new Spot(row, null)));
        return spots.entrySet().stream()
            .map(this::againstTheFirst)
            .flatMap(Optional::stream)
            .toList();
      }
      boolean compared = down == context.key();
      for (ReportContext.Group group : context.groups()) {
        if (compared) {
          String against = "compared with " + group.rows().get(0).value() + " (" + label() + ")";
          add(spots, against, new Spot(group.rows().get(0), null));
        }
        for (Pair pair : group.pairs()) {
          String against = "compared with " + pair.base().value() + " (" + label() + ")";
          String step = compared ? against : pair.other().value() + " " + against;
          add(spots, step, new Spot(pair.other(), pair));
        }
      }
      return spots.entrySet().stream()
          .map(entry -> new Area(entry.getKey(), compared, entry.getValue()))
          .filter(area -> isCrossed(area, compared ? MIN_STEPS : 2))
          .toList();
    }

    private String label() {
      return context.key().label();
    }

    private void add(Map<String, List<Spot>> spots, String step, Spot spot) {
      List<String> words = new ArrayList<>();
      if (!step.isEmpty()) {
        words.add(step);
      }
      rest.forEach(key -> spot.key(key).ifPresent(value -> words.add(words(key, value))));
      spots.computeIfAbsent(String.join(", ", words), name -> new ArrayList<>()).add(spot);
    }

    /** Whether the client count is an axis and determines the connection count. */
    private boolean connsGoWithClients() {
      boolean axis = across == ScenarioKey.CLIENTS || down == ScenarioKey.CLIENTS;
      return axis
          && loads(ScenarioKey.CLIENTS).distinct().count()
              == loads(ScenarioKey.CLIENTS, ScenarioKey.CONNS).distinct().count();
    }

    private Stream<List<Optional<String>>> loads(ScenarioKey... keys) {
      return context
          .rows()
          .map(Row::result)
          .map((ScenarioResult row) -> Stream.of(keys).map(row::key).toList());
    }

    private boolean isCrossed(Area area, int steps) {
      int columns = area.values(across).size();
      int rows = area.values(down).size();
      return columns > 1 && rows > 1 && Math.max(columns, rows) >= steps;
    }

    /** Uses the first cell as the baseline, for a result without a comparison. */
    private Optional<Area> againstTheFirst(Map.Entry<String, List<Spot>> entry) {
      Area area = new Area(entry.getKey(), false, entry.getValue());
      if (!isCrossed(area, 2)) {
        return Optional.empty();
      }
      Comparator<Spot> order = byPlace(area, down).thenComparing(byPlace(area, across));
      Spot first = area.spots().stream().min(order).orElseThrow();
      Row base = first.row();
      List<Row> others =
          area.spots().stream()
              .map(Spot::row)
              .filter(row -> !row.scenario().id().equals(base.scenario().id()))
              // a ratio to a test with another CPU quota would show that quota
              .filter(row -> context.test(row).quota().equals(context.test(base).quota()))
              .toList();
      List<Spot> spots =
          Stream.concat(
                  Stream.of(first),
                  Pair.against(base, others).stream().map(pair -> new Spot(pair.other(), pair)))
              .toList();
      String name =
          "compared with " + at(base, across) + ", " + at(base, down) + ": " + area.name();
      return Optional.of(new Area(name, true, spots));
    }

    private static Comparator<Spot> byPlace(Area area, ScenarioKey key) {
      Map<String, Integer> places = new HashMap<>();
      area.values(key).forEach(value -> places.put(value, places.size()));
      return Comparator.comparingInt(spot -> spot.key(key).map(places::get).orElse(-1));
    }

    private static String at(Row row, ScenarioKey key) {
      return words(key, row.result().key(key).orElse("?"));
    }
  }

  private static String words(ScenarioKey key, String value) {
    return SELF_DESCRIBING.contains(key) ? value : key.label().replace('_', ' ') + " " + value;
  }
}
