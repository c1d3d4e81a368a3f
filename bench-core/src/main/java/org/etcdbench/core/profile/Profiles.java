package org.etcdbench.core.profile;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.StatedValue;
import org.etcdbench.core.text.NoTextException;
import org.etcdbench.core.text.TextFile;

/** Reads profiles in the format of {@code docs/reference/profiles.md}. Thread-safe. */
public final class Profiles {
  /** A larger file is unlikely to be a profile, and a few MiB take many seconds to parse. */
  private static final int MAX_BYTES = 1 << 20;

  private Profiles() {}

  /**
   * Parses profile text and applies the overrides in order.
   *
   * @param fileName used in messages and, without its extension, as the default plan name
   * @param names the member names allowed as targets
   * @throws ProfileException listing all problems in the text and overrides
   */
  public static Plan parse(
      String fileName, String text, List<ProfileOverride> overrides, MemberNames names) {
    Problems problems = new Problems();
    MapNode tree = YamlTree.parse(fileName, TextFile.plain(text), problems);
    MapNode changed = Overrides.apply(tree, overrides, problems);
    return new PlanReader(fileName, changed, names, problems).read(text, overrides);
  }

  /**
   * Reads the TLS settings and credentials for an existing cluster. They are needed to discover the
   * members, which must happen before the rest of the profile can be validated.
   *
   * @throws ProfileException if the settings are invalid or the profile configures managed members
   */
  public static AccessSettings access(String file, String text, List<ProfileOverride> overrides) {
    Problems problems = new Problems();
    MapNode tree = YamlTree.parse(file, TextFile.plain(text), problems);
    MapNode changed = Overrides.apply(tree, overrides, problems);
    Section top = Section.of(changed, Keys.TOP, problems);
    AccessSettings settings = AccessReader.read(top);
    SourceLocation whole = SourceLocation.of(file);
    rejectEtcdSettings(top, whole, problems);
    rejectLimitsAndDelays(top, whole, problems);
    if (changed.has(Settings.DB_SIZE)
        || changed.maps(Settings.SCENARIOS).anyMatch(map -> map.has(Settings.DB_SIZE))) {
      problems.add(whole, onlyManaged(Settings.DB_SIZE.key()) + ", or remove --endpoints");
    }
    problems.throwIfAny();
    return settings;
  }

  /**
   * Returns the etcd versions to interleave, from the {@code etcd.version} list. {@link #parse}
   * accepts only one version, so callers pass each as an override.
   *
   * @return an empty list if the profile has no version list or is unreadable
   */
  public static List<String> versionsInTurn(Path file) {
    try {
      MapNode tree = YamlTree.parse(file.toString(), text(file), new Problems());
      return tree
          .value(NestedSettings.ETCD)
          .flatMap(
              etcd ->
                  etcd instanceof MapNode map
                      ? map.value(NestedSettings.ETCD_VERSION)
                      : Optional.empty())
          .map(version -> version instanceof ListNode list ? list.items() : List.<Node>of())
          .orElse(List.of())
          .stream()
          .filter(ScalarNode.class::isInstance)
          .map(version -> ((ScalarNode) version).text())
          .toList();
    } catch (ProfileException e) {
      return List.of();
    }
  }

  /**
   * Returns the flags and variables that have several values, by override key, such as {@code
   * etcd.env.GOGC}. {@link #parse} accepts only one value, so callers pass each as an override.
   *
   * @throws ProfileException if a flag or variable is invalid; other keys are not checked
   */
  public static Map<String, List<String>> settingsInTurn(
      String fileName, String text, List<ProfileOverride> overrides) {
    Problems problems = new Problems();
    MapNode tree =
        Overrides.apply(
            YamlTree.parse(fileName, TextFile.plain(text), new Problems()),
            overrides.stream().filter(one -> MemberSettings.of(one.key()).isPresent()).toList(),
            problems);
    Map<String, List<String>> lists = new LinkedHashMap<>();
    if (tree.value(NestedSettings.ETCD).orElse(null) instanceof MapNode) {
      Section etcd = Section.of(tree, tree.keys(), problems).innerWithAnyKeys(NestedSettings.ETCD);
      for (MemberSettings map : MemberSettings.values()) {
        map.lists(etcd).forEach((name, values) -> lists.put(map.prefix() + name, values));
      }
    }
    problems.throwIfAny();
    lists.values().removeIf(values -> values.size() == 1);
    return lists;
  }

  /**
   * Lists the values that remain in a profile after the overrides are applied, so that a caller can
   * report those that it does not use. Only {@link #parse} checks that they are valid.
   *
   * @throws ProfileException if the text is not a YAML map
   */
  public static List<StatedValue> statedValues(
      String fileName, String text, List<ProfileOverride> overrides) {
    Problems unchecked = new Problems();
    MapNode tree = YamlTree.parse(fileName, TextFile.plain(text), unchecked);
    return StatedValues.in(Overrides.apply(tree, overrides, unchecked));
  }

  /** Rejects etcd arguments and security settings, which an existing cluster would ignore. */
  private static void rejectEtcdSettings(Section top, SourceLocation file, Problems problems) {
    Section etcd = top.inner(NestedSettings.ETCD);
    EtcdSecurity security = PlanReader.security(etcd);
    if (!etcd.read(NestedSettings.ETCD_ARGS).values().isEmpty()) {
      problems.add(file, onlyManaged(NestedSettings.ETCD_ARGS.key()));
    }
    for (Setting<?> map : List.of(NestedSettings.ETCD_FLAGS, NestedSettings.ETCD_ENV)) {
      etcd.report(map, onlyManaged(map.name()));
    }
    if (security.tls()) {
      problems.add(
          file,
          onlyManagedUnless(NestedSettings.ETCD_TLS, false)
              + ", and specify the certificates with access: or --cacert, --cert and --key");
    }
    if (security.auth()) {
      problems.add(
          file,
          onlyManagedUnless(NestedSettings.ETCD_AUTH, false)
              + ", and specify the user with access: or --user and --password-file");
    }
  }

  /** Rejects CPU limits and delays, which cannot be applied to an existing cluster. */
  private static void rejectLimitsAndDelays(Section top, SourceLocation file, Problems problems) {
    if (top.value(Settings.MEMBER_CPUS) instanceof CpuShare.Cpus) {
      problems.add(file, onlyManagedUnless(Settings.MEMBER_CPUS, CpuShare.Rule.SHARED));
    }
    WhatIfReader.read(top).refusalElsewhere().ifPresent(refusal -> problems.add(file, refusal));
    if (!PlanReader.delay(top).none()) {
      problems.add(file, onlyManagedUnless(Settings.PEER_DELAY, Duration.ZERO));
    }
  }

  private static String onlyManaged(String key) {
    return key + " applies only to managed members, not to an existing cluster; remove it";
  }

  private static <T> String onlyManagedUnless(Setting<T> setting, T harmless) {
    return onlyManaged(setting.key())
        + " or use -p "
        + ProfileOverride.of(setting, harmless).source();
  }

  /** Reads the text of a profile. */
  public static String text(Path file) {
    try {
      return TextFile.read(file, MAX_BYTES);
    } catch (NoSuchFileException e) {
      throw problem(file, "no such file");
    } catch (AccessDeniedException e) {
      throw problem(file, "cannot be read: permission denied");
    } catch (NoTextException e) {
      throw problem(file, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw problem(file, "cannot be read: " + e.getMessage());
    }
  }

  private static ProfileException problem(Path file, String what) {
    return new ProfileException(SourceLocation.of(file.toString()), what);
  }
}
