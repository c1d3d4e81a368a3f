package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.AuditRow;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.scenario.Watcher;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.StatedKeys;

/**
 * Names scenarios in words: {@code linearizable reads over all members at 100 clients}. Settings
 * that all scenarios share are omitted, except operation, target and load.
 */
public final class RowWords {
  private static final List<ScenarioKey> IF_VARYING =
      List.of(
          ScenarioKey.MEMBERS,
          ScenarioKey.KEY_SIZE,
          ScenarioKey.VALUE_SIZE,
          ScenarioKey.KEY_SPACE,
          ScenarioKey.DRIVER,
          ScenarioKey.MIX,
          ScenarioKey.TTL,
          ScenarioKey.WATCHERS,
          ScenarioKey.DB_SIZE,
          ScenarioKey.DB_HISTORY,
          ScenarioKey.DB_FREE,
          ScenarioKey.DB_VALUE_SIZE);

  private final Set<ScenarioKey> named;
  private final boolean namesLoad;
  private final boolean namesArrival;
  private final boolean hasWholeMix;
  private final Function<ScenarioResult, List<String>> otherParameters;

  private RowWords(
      List<ScenarioResult> rows,
      Set<ScenarioKey> leftOut,
      Function<ScenarioResult, List<String>> otherParameters) {
    this.otherParameters = otherParameters;
    this.namesLoad =
        Stream.of(ScenarioKey.CLIENTS, ScenarioKey.CONNS, ScenarioKey.RATE)
            .noneMatch(leftOut::contains);
    this.namesArrival =
        !leftOut.contains(ScenarioKey.ARRIVAL)
            && rows.stream()
                .map(row -> row.scenario().load())
                .anyMatch(load -> load instanceof OpenLoad && !isPoisson(load));
    this.hasWholeMix = rows.stream().anyMatch(row -> row.scenario().operation() == Operation.MIX);
    // the parts of a mix differ in too many keys to list in a name
    List<ScenarioResult> wholes =
        rows.stream()
            .filter(row -> !isPart(row) && !row.scenario().whileLeasesEnd())
            .filter(row -> !AuditRow.matches(row.scenario()))
            .toList();
    this.named =
        IF_VARYING.stream()
            .filter(key -> varies(key, wholes))
            .collect(Collectors.toCollection(() -> EnumSet.noneOf(ScenarioKey.class)));
    List<Load> loads =
        rows.stream()
            .filter(row -> !connsOfApiServers(row))
            .map(row -> row.scenario().load())
            .distinct()
            .toList();
    // with one connection to each member, no single number describes all compared sizes
    boolean connsFollowSize =
        leftOut.contains(ScenarioKey.MEMBERS)
            && rows.stream().allMatch(ComparedKeys::connectsOncePerMember);
    if (!connsFollowSize && (namesLoad ? differOnlyInConns(loads) : conns(loads) > 1)) {
      named.add(ScenarioKey.CONNS);
    }
    named.add(ScenarioKey.VARIANT);
    named.removeAll(leftOut);
  }

  /**
   * Creates names for the given rows.
   *
   * @param leftOut the keys to omit; omitting any load key omits the whole load
   */
  public static RowWords of(List<ScenarioResult> rows, Set<ScenarioKey> leftOut) {
    return new RowWords(rows, leftOut, row -> List.of());
  }

  /** Creates names for the rows of a comparison, which omit the compared key. */
  public static RowWords without(ComparedKey key, List<ScenarioResult> rows) {
    return new RowWords(
        rows,
        key.ofScenario().map(Set::of).orElse(Set.of()),
        ComparedKeys.of(key, rows)::otherParameters);
  }

  /**
   * Whether the key varies within an operation family; families already differ by name. An unknown
   * value tells only the rows of one operation apart.
   */
  private static boolean varies(ScenarioKey key, List<ScenarioResult> rows) {
    if (!Groups.differ(rows, row -> AnySize.key(row, key))) {
      return false;
    }
    List<ScenarioResult> known =
        rows.stream()
            .filter(row -> row.importedRow().filter(one -> one.unknown().contains(key)).isEmpty())
            .toList();
    return varies(key, known, RowWords::family) || varies(key, rows, operation -> operation);
  }

  private static boolean varies(
      ScenarioKey key, List<ScenarioResult> rows, UnaryOperator<Operation> group) {
    return rows.stream()
        .collect(
            Collectors.groupingBy(
                row -> group.apply(row.scenario().operation()),
                Collectors.mapping(row -> AnySize.key(row, key), Collectors.toSet())))
        .values()
        .stream()
        .anyMatch(values -> values.size() > 1);
  }

  private static Operation family(Operation operation) {
    return operation.hasLeases() || operation.watches() || !operation.hasKeys()
        ? operation
        : Operation.MIX;
  }

  /** Such connections follow the cluster size, and never distinguish two tests of a result. */
  private static boolean connsOfApiServers(ScenarioResult row) {
    return PerMemberServers.determine(ScenarioKey.CONNS, row.scenario());
  }

  /** Whether any two loads differ only in their connection count. */
  private static boolean differOnlyInConns(List<Load> loads) {
    Set<String> words = new TreeSet<>();
    return !loads.stream().allMatch(load -> words.add(intensity(load, "", "") + isPoisson(load)));
  }

  private static boolean isPoisson(Load load) {
    return load instanceof OpenLoad open && open.arrival() == Arrival.POISSON;
  }

  private static long conns(List<Load> loads) {
    return loads.stream().map(Load::conns).distinct().count();
  }

  /** The row's name, starting in lower case. Unknown settings are omitted. */
  public String of(ScenarioResult row) {
    String circumstances = circumstances(row);
    if (circumstances.isEmpty()) {
      return subject(row);
    }
    return subject(row) + (load(row).isEmpty() ? ", " : " ") + circumstances;
  }

  /** Converts the first letter to upper case. */
  public static String capitalized(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }

  /**
   * Converts the first letter to lower case. Units, STM and the names of custom tests keep theirs.
   */
  public static String uncapitalized(String text) {
    return text.startsWith(Operation.STM.noun())
        ? text
        : text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1);
  }

  /** A finding's message as a sentence. The names etcd and etcdctl keep their case. */
  public static String sentence(String message) {
    return (message.startsWith("etcd ") || message.startsWith("etcdctl ")
            ? message
            : capitalized(message))
        + ".";
  }

  /** The request and its target: {@code linearizable reads over all members}. */
  public String subject(ScenarioResult row) {
    return StatedKeys.of(row, ScenarioKey.TARGET).isPresent()
        ? request(row) + ' ' + target(row.scenario())
        : request(row);
  }

  /** The request: {@code writes}, or {@code writes of 1KiB} if value sizes vary. */
  public String request(ScenarioResult row) {
    return namesValueSize(row)
        ? operation(row) + " of " + sizes(row.scenario().data())
        : operation(row);
  }

  public boolean namesValueSize(ScenarioResult row) {
    return names(ScenarioKey.VALUE_SIZE, row);
  }

  private static String sizes(Data data) {
    Integer least = data.leastValueBytes();
    return (least == null ? "" : Units.bytes(least) + " to ") + Units.bytes(data.valueSizeBytes());
  }

  /** The load and other distinguishing settings: {@code at 100 clients}; may be empty. */
  public String circumstances(ScenarioResult row) {
    return Stream.of(load(row), details(row))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** The load alone: {@code 100 clients}, {@code 500/s}; may be empty. */
  public String loadAlone(ScenarioResult row) {
    return load(row, "", "");
  }

  /** Other distinguishing settings: {@code 10000 keys, driver lean}; usually empty. */
  public String details(ScenarioResult row) {
    Scenario scenario = row.scenario();
    List<String> parts = new ArrayList<>();
    if (names(ScenarioKey.MEMBERS, row)) {
      parts.add(Units.count(scenario.members(), "member"));
    }
    boolean audit = AuditRow.matches(scenario);
    if (names(ScenarioKey.KEY_SIZE, row) && !audit) {
      parts.add("keys of " + Units.count(scenario.data().keySizeBytes(), "byte"));
    }
    if (names(ScenarioKey.KEY_SPACE, row)
        && !audit
        && !scenario.whileLeasesEnd()
        && !scenario.operation().catchesUp()) {
      String noun = scenario.operation().keyNoun();
      parts.add(Units.count(scenario.data().keySpace(), noun));
    }
    if (names(ScenarioKey.TTL, row)) {
      parts.add("ttl " + row.key(ScenarioKey.TTL).orElseThrow() + " s");
    }
    if (named.contains(ScenarioKey.WATCHERS) && row.key(ScenarioKey.WATCHERS).isPresent()) {
      parts.add(
          PerMemberServers.determine(ScenarioKey.WATCHERS, scenario)
              ? "1 watcher per member"
              : Units.count(scenario.watchers(), "watcher"));
    }
    Stream.of(
            ScenarioKey.DB_SIZE,
            ScenarioKey.DB_HISTORY,
            ScenarioKey.DB_FREE,
            ScenarioKey.DB_VALUE_SIZE)
        .filter(key -> names(key, row))
        .forEach(key -> parts.add(database(key, row.key(key).orElseThrow())));
    if (names(ScenarioKey.DRIVER, row)) {
      parts.add("driver " + scenario.driver().label());
    }
    if (names(ScenarioKey.MIX, row) || (scenario.partOfMix() && !isPart(row))) {
      // the name suffices, because the rows of the mix's parts show the shares
      scenario.mixed().map(Mix::name).ifPresent(parts::add);
    }
    if (named.contains(ScenarioKey.VARIANT)) {
      row.key(ScenarioKey.VARIANT).ifPresent(parts::add);
    }
    parts.addAll(otherParameters.apply(row));
    return String.join(", ", parts);
  }

  /** A value of one of the database's keys: {@code 1GiB database}. */
  public static String database(ScenarioKey key, String value) {
    return switch (key) {
      case DB_HISTORY -> Units.count(Integer.parseInt(value), "revision") + " per key";
      case DB_FREE -> value + "% free";
      case DB_VALUE_SIZE -> "stored values of " + value + " bytes";
      default -> value + " database";
    };
  }

  /** Whether the row is listed under a mix. Other tools report a mix's parts but no total. */
  public boolean isPart(ScenarioResult row) {
    return row.scenario().partOfMix()
        && (hasWholeMix || row.importedRow().isEmpty() || row.scenario().operation().watches());
  }

  private boolean names(ScenarioKey key, ScenarioResult row) {
    return named.contains(key) && StatedKeys.of(row, key).isPresent() && !isPart(row);
  }

  /** The operation in words: {@code writes}, {@code linearizable reads}. */
  public static String operation(ScenarioResult row) {
    if (AuditRow.matches(row.scenario())) {
      return "audited writes";
    }
    boolean custom = row.scenario().custom();
    String noun =
        row.scenario().operation().noun()
            + extent(row)
            + row.key(ScenarioKey.WATCHER).map(RowWords::watcher).orElse("")
            + row.key(ScenarioKey.KEY_SET)
                .map(keys -> custom ? " of " + keys : " (" + keys + ")")
                .orElse("")
            + (row.scenario().whileLeasesEnd() ? " while leases expire" : "");
    return row.key(ScenarioKey.CONSISTENCY)
        .map(consistency -> consistency + " " + noun)
        .orElse(noun);
  }

  private static String watcher(String label) {
    return (label.equals(Watcher.EVERY.label()) ? " at " : " at the ") + label + " watcher";
  }

  private static String extent(ScenarioResult row) {
    Operation operation = row.scenario().operation();
    if (operation.catchesUp()) {
      return row.key(ScenarioKey.KEY_SPACE).map(count -> " of " + count + " events").orElse("");
    }
    return row.key(ScenarioKey.LIMIT)
        .map(limit -> operation.coversAllKeys() ? " by " + limit : " of " + limit + " keys")
        .orElse("");
  }

  /**
   * The verb for a scenario that is judged by latency, such as {@code took}; empty if it is judged
   * by throughput.
   */
  public static String times(Scenario scenario) {
    if (scenario.operation().endsLeasesAtOnce()) {
      return "were late by";
    }
    if (scenario.operation().catchesUp()) {
      return "took";
    }
    if (scenario.operation() == Operation.WATCH) {
      boolean every =
          scenario.watched().map(Watching::watcher).filter(Watcher.EVERY::equals).isPresent();
      return every && scenario.load() instanceof ClosedLoad ? "" : "arrived after";
    }
    return scenario.operation().takesTurns() || scenario.whileLeasesEnd() ? "took" : "";
  }

  /** Turns a request name into a rate unit: {@code linearizable lists/s of 500 keys}. */
  public static String perSecond(String requests) {
    return requests.replaceFirst("( (?:of|by|at|while|to|from|over) | \\(|$)", "/s$1");
  }

  private String load(ScenarioResult row) {
    return load(row, "at ", "with ");
  }

  /** The load, which starts with one of the given prepositions. */
  private String load(ScenarioResult row, String at, String with) {
    Load load = row.scenario().load();
    List<String> words = new ArrayList<>();
    boolean known = row.clients().isPresent() || row.key(ScenarioKey.RATE).isPresent();
    if (namesLoad && known) {
      words.add(intensity(load, at, with));
    }
    if (names(ScenarioKey.CONNS, row) && !connsOfApiServers(row)) {
      words.add("over " + Units.count(load.conns(), "connection"));
    }
    if (namesArrival && isPoisson(load)) {
      words.add((words.isEmpty() ? with : "with ") + "Poisson arrivals");
    }
    return String.join(" ", words);
  }

  private static String target(Scenario scenario) {
    Target target = scenario.target();
    boolean write = scenario.writes();
    if (target.equals(Target.ALL)) {
      return "over all members";
    }
    if (target.equals(Target.FOLLOWERS)) {
      return write ? "to followers" : "from followers";
    }
    String whom = target.equals(Target.LEADER) ? "the leader" : target.label();
    return (write ? "to " : "from ") + whom;
  }

  /** The rates of phases are computed from factors, so their range is rounded. */
  private static String rates(Rate rate) {
    if (!(rate instanceof Rate.Phases phases)) {
      return rate.label();
    }
    DoubleSummaryStatistics perSec =
        phases.phases().stream()
            .flatMapToDouble(phase -> DoubleStream.of(phase.fromPerSec(), phase.toPerSec()))
            .summaryStatistics();
    return perSec.getMin() == perSec.getMax()
        ? rate.label()
        : Units.number(perSec.getMin()) + " to " + Units.number(perSec.getMax()) + "/s";
  }

  private static String intensity(Load load, String at, String with) {
    if (load instanceof OpenLoad open) {
      return at + rates(open.rate());
    }
    int clients = ((ClosedLoad) load).clients();
    return (clients == 1 ? with : at) + Units.count(clients, "client");
  }
}
