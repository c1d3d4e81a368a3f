package org.etcdbench.runner;

import static org.etcdbench.runner.RunRefusedException.checked;

import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.StatedValue;
import org.etcdbench.core.util.BuiltInProfiles;

/**
 * A profile with the user's overrides.
 *
 * @param fileName used in messages, and as the result's name if the profile sets none
 * @param impliedKeys the keys of overrides that the user did not name, such as a program's
 *     defaults. They get no warning if a run does not apply them
 */
public record RunProfile(
    String fileName, String text, List<ProfileOverride> overrides, Set<String> impliedKeys) {
  public RunProfile {
    overrides = List.copyOf(overrides);
    impliedKeys = Set.copyOf(impliedKeys);
  }

  /**
   * Reads a file.
   *
   * @param overrides in the form of {@code -p}: {@code name=value,value}
   */
  public static RunProfile read(Path file, List<String> overrides) {
    List<ProfileOverride> parsed = parsed(overrides);
    return new RunProfile(file.toString(), checked(() -> Profiles.text(file)), parsed, Set.of());
  }

  private static List<ProfileOverride> parsed(List<String> overrides) {
    return checked(() -> overrides.stream().map(ProfileOverride::parse).toList());
  }

  /**
   * Returns a copy with different overrides.
   *
   * @param others in the form of {@code -p}
   */
  public RunProfile withOverrides(List<String> others) {
    return new RunProfile(fileName, text, parsed(others), Set.of());
  }

  /** Adds an implied override. Setting a key twice is reported when the plan is read. */
  <T> RunProfile with(Setting<T> setting, T value) {
    return with(ProfileOverride.of(setting, value));
  }

  RunProfile with(ProfileOverride added) {
    return new RunProfile(
        fileName,
        text,
        Stream.concat(overrides.stream(), Stream.of(added)).toList(),
        Sets.union(impliedKeys, Set.of(added.key())));
  }

  /** Adds an override unless the user has set that key. */
  <T> RunProfile withDefault(Setting<T> setting, T value) {
    return sets(setting) ? this : with(setting, value);
  }

  /** Sets a key whether or not the user has set it. */
  <T> RunProfile replacing(Setting<T> setting, T value) {
    return without(setting).with(setting, value);
  }

  RunProfile without(Setting<?> setting) {
    return new RunProfile(
        fileName,
        text,
        overrides.stream().filter(one -> !one.key().equals(setting.key())).toList(),
        impliedKeys);
  }

  boolean sets(Setting<?> setting) {
    return overrides.stream().anyMatch(override -> override.key().equals(setting.key()));
  }

  /** Whether the user named this key in an override. */
  boolean states(Setting<?> setting) {
    return sets(setting) && !impliedKeys.contains(setting.key());
  }

  Plan plan(MemberNames names) {
    return checked(() -> Profiles.parse(fileName, text, overrides, names));
  }

  /** Whether the text is that of a built-in profile. */
  boolean isBuiltIn() {
    return BuiltInProfiles.names().stream()
        .flatMap(name -> BuiltInProfiles.text(name).stream())
        .anyMatch(text::equals);
  }

  List<StatedValue> statedValues() {
    return checked(() -> Profiles.statedValues(fileName, text, overrides));
  }

  /** The members' flags and variables that have several values, by override key. */
  public Map<String, List<String>> settingsInTurn() {
    return checked(() -> Profiles.settingsInTurn(fileName, text, overrides));
  }

  /** Reads the {@code access} section, refusing keys that apply only to managed members. */
  public AccessSettings access() {
    return checked(() -> Profiles.access(fileName, text, overrides));
  }
}
