package org.etcdbench.core.scenario.setting;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * One key of a profile. Only this package can declare one, and it does not change afterwards.
 *
 * @param <T> the type of a parsed value
 */
public final class Setting<T> {
  /** The value that stands for the absence of a setting, in a profile and in a comparison. */
  public static final String NONE = "none";

  /** Where a key may occur. */
  public enum Scope {
    /** In a scenario, or at the top level as a default. */
    SCENARIO,
    /** At the top level, for the whole profile. */
    PROFILE,
    /** In the map of another setting. */
    ENTRY
  }

  private final String key;
  private final Scope scope;
  private final ValueType<T> type;
  private final List<Setting<?>> entries = new ArrayList<>();
  private final Map<RunKind, Optional<String>> ignoredBy = new EnumMap<>(RunKind.class);
  private BiPredicate<Scenario, T> usedBy = (test, value) -> true;
  private Function<Scenario, Optional<String>> shown = test -> Optional.empty();
  private Function<Scenario, Optional<String>> phrase = test -> Optional.empty();
  private Function<Scenario, Optional<String>> fingerprint = test -> Optional.empty();
  private String fingerprintName;
  private Optional<ScenarioKey> column = Optional.empty();
  private Optional<Setting<?>> refined = Optional.empty();
  private Optional<String> explanation = Optional.empty();
  private boolean inVariant;
  private boolean overridable = true;
  private boolean isList;
  private Optional<String> description = Optional.empty();
  private Optional<T> defaultValue = Optional.empty();
  private Function<Operation, Optional<T>> operationDefault = operation -> Optional.empty();
  private String describedDefault = NONE;
  private List<String> excluded = List.of();
  private List<String> alsoDisplaced = List.of();
  private BiConsumer<ScenarioBuilder, T> store = (test, value) -> {};

  Setting(String key, Scope scope, ValueType<T> type) {
    this.key = key;
    this.scope = scope;
    this.type = type;
    this.fingerprintName = key.replace('-', '_');
  }

  /** Declares a key inside this setting's map, or inside each map of its list. */
  <E> Setting<E> entry(String name, ValueType<E> entryType) {
    Setting<E> entry = new Setting<>(key + "." + name, Scope.ENTRY, entryType);
    entries.add(entry);
    return entry;
  }

  /**
   * Declares the Markdown for the manual and for editors. They replace {@code {range}} and {@code
   * {keywords}} from the type, and add the default and whether a list is accepted.
   */
  Setting<T> describedAs(String text) {
    description = Optional.of(text);
    return this;
  }

  /** Declares the default, as a profile would spell it. */
  Setting<T> byDefault(Object text) {
    defaultValue = Optional.of(parse(text.toString()));
    return ifAbsent("`" + text + "`");
  }

  /** Declares another default for some operations, and words that say which. */
  Setting<T> orByDefault(Object text, Predicate<Operation> applies, String operations) {
    T value = parse(text.toString());
    operationDefault = operation -> applies.test(operation) ? Optional.of(value) : Optional.empty();
    return orByDefault("`" + text + "` " + operations);
  }

  /** Describes an exception to the default, which the profile's reader makes. */
  Setting<T> orByDefault(String words) {
    return ifAbsent(describedDefault + ", or " + words);
  }

  /** Describes a default that is no value of this setting alone. */
  Setting<T> ifAbsent(String words) {
    describedDefault = words;
    return this;
  }

  /** Declares keys that cannot be in the same map. An override of this setting removes them. */
  Setting<T> excludes(String... names) {
    excluded = List.of(names);
    return this;
  }

  /** Declares further keys of the same map that an override of this setting removes. */
  Setting<T> displaces(String... names) {
    alsoDisplaced = List.of(names);
    return this;
  }

  /** Declares that the value is a list, whose items apply together. */
  Setting<T> asList() {
    isList = true;
    return this;
  }

  /** Declares how every scenario gets the value, or else the default. */
  Setting<T> storedBy(BiConsumer<ScenarioBuilder, T> setter) {
    store = setter;
    return this;
  }

  /** Declares the value that a scenario has; empty if the setting does not apply to it. */
  Setting<T> value(Function<Scenario, Optional<T>> value) {
    return usedIf((test, given) -> value.apply(test).filter(given::equals).isPresent());
  }

  /** An alternative to {@link #value}, for a value that a scenario stores in another form. */
  Setting<T> usedIf(BiPredicate<Scenario, T> condition) {
    usedBy = condition;
    return this;
  }

  /** Declares which tests use the setting, in words that follow "it applies only to". */
  Setting<T> onlyFor(String tests) {
    return explainedBy("it applies only to " + tests);
  }

  /** Declares why no test may use a value, as a clause. */
  Setting<T> explainedBy(String clause) {
    explanation = Optional.of(clause);
    return this;
  }

  /** Declares that tests can differ in this setting, and that results have a column for it. */
  Setting<T> inColumn(ScenarioKey stored) {
    column = Optional.of(stored);
    shown = stored::of;
    return this;
  }

  /** Declares that tests can differ in this setting, and that results store it in the variant. */
  Setting<T> inVariant(Function<Scenario, Optional<T>> value) {
    inVariant = true;
    shown = test -> value.apply(test).map(type.format());
    return value(value);
  }

  /** Declares the text that this and related settings add to the variant, and so to the ID. */
  Setting<T> withPhrase(Function<Scenario, Optional<String>> text) {
    phrase = text;
    return this;
  }

  /** Declares that rows are comparable only if they agree in this text. */
  Setting<T> inFingerprint(Function<Scenario, Optional<String>> text) {
    fingerprint = text;
    return this;
  }

  Setting<T> inFingerprintAs(String name, Function<Scenario, Optional<String>> text) {
    fingerprintName = name;
    return inFingerprint(text);
  }

  /** Declares that this setting only adds a detail to another. */
  Setting<T> refining(Setting<?> other) {
    refined = Optional.of(other);
    return this;
  }

  Setting<T> ignoredBy(RunKind... kinds) {
    Stream.of(kinds).forEach(kind -> ignoredBy.put(kind, Optional.empty()));
    return this;
  }

  /** Declares kinds of run that apply the setting except for the named part. */
  Setting<T> partlyIgnoredBy(String part, RunKind... kinds) {
    Stream.of(kinds).forEach(kind -> ignoredBy.put(kind, Optional.of(part)));
    return this;
  }

  /** Declares that {@code -p} cannot set it. */
  Setting<T> fileOnly() {
    overridable = false;
    return this;
  }

  /** The key as {@code -p} spells it, with a dot for an entry of a map. */
  public String key() {
    return key;
  }

  /** The key within its own map. */
  public String name() {
    return key.substring(key.indexOf('.') + 1);
  }

  /** This setting's values in overrides of the form {@code key=values}, as they were written. */
  public List<String> textsIn(List<String> overrides) {
    return overrides.stream()
        .filter(override -> override.startsWith(key + "="))
        .map(override -> override.substring(key.length() + 1))
        .toList();
  }

  /** The key as results and {@code compare --by} spell it. */
  public String label() {
    return column.map(ScenarioKey::label).orElse(key.replace('-', '_'));
  }

  public Scope scope() {
    return scope;
  }

  public ValueType<T> type() {
    return type;
  }

  /** The keys inside this setting's map; empty if it is no map with fixed keys. */
  public List<Setting<?>> entries() {
    return List.copyOf(entries);
  }

  /** Parses one value, or throws an {@link IllegalArgumentException} with a message for users. */
  public T parse(String text) {
    return type.parser().parse(key, text);
  }

  public String description() {
    return description.orElseThrow(() -> new IllegalStateException(key + " has no description"));
  }

  /** The default and its exceptions, in Markdown. */
  public String describedDefault() {
    return describedDefault;
  }

  /** The default, which the setting must declare. */
  public T defaultValue() {
    return defaultValue.orElseThrow(() -> new IllegalStateException(key + " has no default"));
  }

  public T defaultFor(Operation operation) {
    return operationDefault.apply(operation).orElseGet(this::defaultValue);
  }

  /** Sets the given value or the default, if the declaration says how. */
  public void store(Optional<T> given, ScenarioBuilder test) {
    given.or(() -> defaultValue).ifPresent(value -> store.accept(test, value));
  }

  /** The names of the keys that cannot be in the same map. */
  public List<String> excluded() {
    return excluded;
  }

  /** The other keys that an override of this setting removes from the profile. */
  public List<String> displaced() {
    String map = key.substring(0, key.indexOf('.') + 1);
    return Stream.concat(excluded.stream(), alsoDisplaced.stream()).map(map::concat).toList();
  }

  /** Whether {@code -p} can set it, or its entries one by one. */
  public boolean overridable() {
    return overridable;
  }

  /** Whether a list of values expands to one test for each. Their IDs must then differ. */
  public boolean acceptsList() {
    return (inVariant || column.isPresent()) && entries.isEmpty();
  }

  /** Whether the value is a list, whose items apply together. */
  public boolean isList() {
    return isList;
  }

  /** The column in which results store it; empty if it has none of its own. */
  public Optional<ScenarioKey> column() {
    return column;
  }

  /** Whether results store it as part of the variant. */
  public boolean isInVariant() {
    return inVariant;
  }

  /** The setting that this one adds a detail to. */
  Optional<Setting<?>> refined() {
    return refined;
  }

  /** The value that identifies a test, as tables show it; empty if the test has none. */
  public Optional<String> valueIn(Scenario test) {
    return shown.apply(test);
  }

  /**
   * Whether any of the rows applies a value. No row applies an invalid one, which a profile can
   * have if an override replaced it.
   *
   * @param rows tests, and the calls of their mixes
   * @param name the key, or the dotted key of an entry if this setting is a map
   */
  public boolean isUsedByAny(List<Scenario> rows, String name, String text) {
    if (scope == Scope.PROFILE) {
      return true;
    }
    T value;
    try {
      value = type.parser().parse(name, text);
    } catch (IllegalArgumentException e) {
      return false;
    }
    return rows.stream().anyMatch(row -> usedBy.test(row, value));
  }

  /** Why no test may use a value, as a clause; empty if that needs no explanation. */
  public Optional<String> explanation() {
    return explanation;
  }

  /** Whether a kind of run applies the whole setting. */
  public boolean isAppliedBy(RunKind kind) {
    return !ignoredBy.containsKey(kind);
  }

  /** The part that a kind of run ignores, in words; empty if it ignores all or nothing. */
  public Optional<String> partIgnoredBy(RunKind kind) {
    return ignoredBy.getOrDefault(kind, Optional.empty());
  }

  Optional<String> phraseIn(Scenario test) {
    return phrase.apply(test);
  }

  Optional<Map.Entry<String, String>> fingerprintOf(Scenario test) {
    return fingerprint.apply(test).map(text -> Map.entry(fingerprintName, text));
  }

  @Override
  public String toString() {
    return key;
  }
}
