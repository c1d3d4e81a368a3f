package org.etcdbench.core.scenario.setting;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * One key of a profile. Only {@link Settings} can declare one, and it does not change afterwards.
 *
 * @param <T> the type of a parsed value
 */
public final class Setting<T> {
  /** The value that stands for the absence of a setting, in a profile and in a comparison. */
  public static final String NONE = "none";

  /** Where a key may occur, and the form of its value. */
  public enum Form {
    /** A value in a scenario, or at the top level as a default. */
    SCENARIO_VALUE,
    /** Like {@link #SCENARIO_VALUE}, but a map or a list of maps, which has its own reader. */
    SCENARIO_MAP,
    /** A value at the top level, for the whole profile. */
    PROFILE_VALUE,
    /** A map at the top level. */
    PROFILE_MAP
  }

  private final String key;
  private final Form form;
  private final ValueParser<T> parser;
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
  private boolean overridable;

  Setting(String key, Form form, ValueParser<T> parser) {
    this.key = key;
    this.form = form;
    this.parser = parser;
    this.fingerprintName = key.replace('-', '_');
    this.overridable = form == Form.SCENARIO_VALUE || form == Form.PROFILE_VALUE;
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
  Setting<T> inVariant(Function<Scenario, Optional<T>> value, Function<T, String> format) {
    inVariant = true;
    shown = test -> value.apply(test).map(format);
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

  /** The key as a profile spells it. */
  public String key() {
    return key;
  }

  /** The key as results and {@code compare --by} spell it. */
  public String label() {
    return column.map(ScenarioKey::label).orElse(key.replace('-', '_'));
  }

  public Form form() {
    return form;
  }

  public ValueParser<T> parser() {
    return parser;
  }

  /** Whether {@code -p} can set it. The entries of some maps can be set one by one. */
  public boolean overridable() {
    return overridable;
  }

  /** Whether a list of values expands to one test for each. Their IDs must then differ. */
  public boolean acceptsList() {
    return (inVariant || column.isPresent()) && form == Form.SCENARIO_VALUE;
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
    T value;
    try {
      value = parser.parse(name, text);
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
