package org.etcdbench.core.scenario;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The scenario properties used by {@code compare --by}, JMH parameters and CSV columns. */
public enum ScenarioKey {
  /** Cluster size. */
  MEMBERS,
  /** The operation. */
  OPERATION,
  /** Which members the connections are pinned to. */
  TARGET,
  /** Consistency of a range; other operations have none. */
  CONSISTENCY,
  /** Key size in bytes. */
  KEY_SIZE,
  /** Value size in bytes. */
  VALUE_SIZE,
  /** Number of distinct keys. */
  KEY_SPACE,
  /** Number of gRPC connections. */
  CONNS,
  /** Concurrent request slots of a closed load. */
  CLIENTS,
  /** Requests per second of an open load. */
  RATE,
  /** How the requests of an open load are spread over time. */
  ARRIVAL,
  /** The client implementation. */
  DRIVER,
  /** How many keys a list reads; other operations have none. */
  LIMIT,
  /** The key set name of a mix call, or the existing keys that a test reads. */
  KEY_SET,
  /** The name or composition of a mix. */
  MIX,
  /** Lease TTL in seconds. */
  TTL,
  /** Number of watchers. */
  WATCHERS,
  /** The watcher that an event row describes: first, median or last. */
  WATCHER,
  /** The requested size of the database, with its unit. */
  DB_SIZE,
  /** Revisions of each stored key. */
  DB_HISTORY,
  /** Free space in the database, in percent. */
  DB_FREE,
  /** Bytes of a stored value. */
  DB_VALUE_SIZE,
  /** A further property that distinguishes a test, such as the size of its transactions. */
  VARIANT;

  /** Returns whether this key was added in a later release, so older results lack it. */
  public boolean later() {
    return compareTo(LIMIT) >= 0;
  }

  /** The name used on the command line and in files: {@code key_size}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Keys whose values can differ between the calls of a mix. */
  private static final Set<ScenarioKey> PER_CALL_KEYS =
      EnumSet.of(CONSISTENCY, KEY_SIZE, VALUE_SIZE, KEY_SPACE, LIMIT);

  /** Returns this key's value; empty if it does not apply or differs between a mix's calls. */
  public Optional<String> of(Scenario scenario) {
    if (!PER_CALL_KEYS.contains(this)) {
      return ownValue(scenario);
    }
    if (scenario.operation() != Operation.MIX) {
      return ownValue(scenario.sent());
    }
    List<Scenario> parts = scenario.kinds();
    Optional<String> first = ownValue(parts.get(0));
    return parts.stream().allMatch(part -> ownValue(part).equals(first)) ? first : Optional.empty();
  }

  private boolean appliesTo(Scenario scenario) {
    return switch (this) {
      case KEY_SIZE, KEY_SPACE -> scenario.generatesKeys() && scenario.operation().hasKeys();
      case VALUE_SIZE -> scenario.generatesKeys() && scenario.operation().hasValues();
      default -> true;
    };
  }

  private Optional<String> ownValue(Scenario scenario) {
    if (!appliesTo(scenario)) {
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
      case CLIENTS ->
          scenario.clients().isPresent()
              ? Optional.of(Integer.toString(scenario.clients().getAsInt()))
              : Optional.empty();
      case RATE -> open(scenario).map(load -> load.rate().label().replace("/s", ""));
      case ARRIVAL -> open(scenario).map(load -> load.arrival().label());
      case DRIVER -> Optional.of(scenario.driver().label());
      case LIMIT -> scenario.listed().map(limit -> Integer.toString(limit));
      case KEY_SET ->
          Optional.ofNullable(scenario.keys())
              .or(() -> scenario.data().existingKeys().map(Identifiers::of));
      case MIX -> scenario.mixed().map(Identifiers::of);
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

  /** Looks up a key by label, accepting {@code -} in place of {@code _}. */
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
