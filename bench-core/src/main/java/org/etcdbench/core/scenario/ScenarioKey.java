package org.etcdbench.core.scenario;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What scenarios can differ in: the names that {@code compare --by}, the JMH parameters and the
 * columns of {@code results.csv} share.
 */
public enum ScenarioKey {
  /** Cluster size. */
  MEMBERS,
  /** What is asked. */
  OPERATION,
  /** Which members the connections are pinned to. */
  TARGET,
  /** Consistency of a range; other operations have none. */
  CONSISTENCY,
  /** Bytes of a key. */
  KEY_SIZE,
  /** Bytes of a value. */
  VALUE_SIZE,
  /** Number of distinct keys. */
  KEY_SPACE,
  /** Connections. */
  CONNS,
  /** Concurrent request slots of a closed load. */
  CLIENTS,
  /** Requests per second of an open load. */
  RATE,
  /** How the requests of an open load are spread over time. */
  ARRIVAL,
  /** What sends the requests. */
  DRIVER,
  /** How many keys a list reads; other operations have none. */
  LIMIT,
  /** Which keys one kind of a mix uses, by their name. */
  KEY_SET,
  /** What requests of several kinds are made of. */
  MIX,
  /** Seconds that leases last unless they are renewed. */
  TTL,
  /** How many are told of each write. */
  WATCHERS,
  /** Whose events a row has: those of the first, median or last watcher. */
  WATCHER,
  /** The requested size of the database, with its unit. */
  DB_SIZE,
  /** Revisions of each stored key. */
  DB_HISTORY,
  /** Free space in the database, in percent. */
  DB_FREE,
  /** Bytes of a stored value. */
  DB_VALUE_SIZE,
  /** What distinguishes an imported test beyond the other keys. */
  VARIANT;

  /** Whether it came with a later release, so that what was stored before does not name it. */
  public boolean later() {
    return compareTo(LIMIT) >= 0;
  }

  /** The name used on the command line and in files: {@code key_size}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** These each kind of a mix has for itself. */
  private static final Set<ScenarioKey> OF_PARTS =
      EnumSet.of(CONSISTENCY, KEY_SIZE, VALUE_SIZE, KEY_SPACE, LIMIT);

  /**
   * This key's value in a scenario; empty where the scenario has none, and of a mix where its parts
   * differ.
   */
  public Optional<String> of(Scenario scenario) {
    if (!OF_PARTS.contains(this)) {
      return alone(scenario);
    }
    List<Scenario> parts = scenario.kinds();
    Optional<String> first = alone(parts.get(0));
    return parts.stream().allMatch(part -> alone(part).equals(first)) ? first : Optional.empty();
  }

  private boolean matters(Operation operation) {
    return switch (this) {
      case KEY_SIZE, KEY_SPACE -> operation.hasKeys();
      case VALUE_SIZE -> operation.hasValues();
      default -> true;
    };
  }

  private Optional<String> alone(Scenario scenario) {
    if (!matters(scenario.operation())) {
      return Optional.empty();
    }
    return switch (this) {
      case MEMBERS -> Optional.of(Integer.toString(scenario.members()));
      case OPERATION -> Optional.of(scenario.operation().label());
      case TARGET -> Optional.of(scenario.target().label());
      case CONSISTENCY -> scenario.readConsistency().map(Consistency::label);
      case KEY_SIZE -> Optional.of(Integer.toString(scenario.data().keySizeBytes()));
      case VALUE_SIZE -> Optional.of(scenario.data().valueSizes());
      case KEY_SPACE -> Optional.of(Long.toString(scenario.data().keySpace()));
      case CONNS -> Optional.of(Integer.toString(scenario.load().conns()));
      case CLIENTS -> scenario.clients().stream().mapToObj(Integer::toString).findFirst();
      case RATE -> open(scenario).map(load -> load.rate().label().replace("/s", ""));
      case ARRIVAL -> open(scenario).map(load -> load.arrival().label());
      case DRIVER -> Optional.of(scenario.driver().label());
      case LIMIT -> scenario.listed().map(limit -> Integer.toString(limit));
      case KEY_SET -> Optional.ofNullable(scenario.keys());
      case MIX -> scenario.mixed().map(Mix::label);
      case TTL -> scenario.leases().map(ttl -> Long.toString(ttl.toSeconds()));
      case WATCHERS -> scenario.watched().map(by -> Integer.toString(by.watchers()));
      case WATCHER -> scenario.watched().map(Watching::watcher).map(Watcher::label);
      case DB_SIZE -> scenario.stored().map(db -> ByteSizes.exact(db.sizeBytes()));
      case DB_HISTORY -> scenario.stored().map(db -> Integer.toString(db.history()));
      case DB_FREE -> scenario.stored().map(db -> Integer.toString(db.freePct()));
      case VARIANT -> Optional.ofNullable(scenario.variant());
      case DB_VALUE_SIZE -> scenario.stored().map(db -> Integer.toString(db.valueSizeBytes()));
    };
  }

  private static Optional<OpenLoad> open(Scenario scenario) {
    return scenario.load() instanceof OpenLoad load ? Optional.of(load) : Optional.empty();
  }

  /** The key with this label, or with {@code -} for {@code _} as in profiles; empty if none. */
  public static Optional<ScenarioKey> labelled(String label) {
    return Arrays.stream(values())
        .filter(key -> key.label().equals(label.replace('-', '_')))
        .findFirst();
  }

  /** All labels, for messages. */
  public static String labels() {
    return Arrays.stream(values()).map(ScenarioKey::label).collect(Collectors.joining(", "));
  }
}
