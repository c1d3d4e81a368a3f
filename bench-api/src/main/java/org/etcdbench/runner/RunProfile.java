package org.etcdbench.runner;

import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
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
    try {
      List<ProfileOverride> parsed = overrides.stream().map(ProfileOverride::parse).toList();
      return new RunProfile(file.toString(), Profiles.text(file), parsed, Set.of());
    } catch (ProfileException | IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }

  /**
   * Returns a copy with different overrides.
   *
   * @param others in the form of {@code -p}
   */
  public RunProfile withOverrides(List<String> others) {
    return new RunProfile(
        fileName,
        text,
        RunRefusedException.checked(() -> others.stream().map(ProfileOverride::parse).toList()),
        Set.of());
  }

  /** Adds an implied override. Setting a key twice is reported when the plan is read. */
  RunProfile with(String key, Object value) {
    ProfileOverride added = ProfileOverride.parse(key + "=" + value);
    return new RunProfile(
        fileName,
        text,
        Stream.concat(overrides.stream(), Stream.of(added)).toList(),
        Sets.union(impliedKeys, Set.of(key)));
  }

  /** Adds an override unless the user has set that key. */
  RunProfile withDefault(String key, Object value) {
    return sets(key) ? this : with(key, value);
  }

  /** Sets a key whether or not the user has set it. */
  RunProfile replacing(String key, Object value) {
    return without(key).with(key, value);
  }

  RunProfile without(String key) {
    return new RunProfile(
        fileName,
        text,
        overrides.stream().filter(one -> !one.key().equals(key)).toList(),
        impliedKeys);
  }

  boolean sets(String key) {
    return overrides.stream().anyMatch(override -> override.key().equals(key));
  }

  /** Whether the user named this key in an override. */
  boolean states(String key) {
    return sets(key) && !impliedKeys.contains(key);
  }

  Plan plan(MemberNames names) {
    try {
      return Profiles.parse(fileName, text, overrides, names);
    } catch (ProfileException | IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }

  /** Whether the text is that of a built-in profile. */
  boolean isBuiltIn() {
    return BuiltInProfiles.names().stream()
        .flatMap(name -> BuiltInProfiles.text(name).stream())
        .anyMatch(text::equals);
  }

  List<StatedValue> statedValues() {
    try {
      return Profiles.statedValues(fileName, text, overrides);
    } catch (ProfileException e) {
      throw RunRefusedException.because(e);
    }
  }

  /** Reads the {@code access} section, refusing keys that apply only to managed members. */
  AccessSettings access() {
    try {
      return Profiles.access(fileName, text, overrides);
    } catch (ProfileException | IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }
}
