package org.etcdbench.core.profile;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.CpuShare;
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
      String fileName, String text, List<ProfileOverride> overrides, MemberNames names)
      throws ProfileException {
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
  public static AccessSettings access(Path file, List<ProfileOverride> overrides)
      throws ProfileException {
    return access(file.toString(), text(file), overrides);
  }

  /** Reads the TLS settings and credentials for an existing cluster from profile text. */
  public static AccessSettings access(String file, String text, List<ProfileOverride> overrides)
      throws ProfileException {
    Problems problems = new Problems();
    MapNode tree = YamlTree.parse(file, TextFile.plain(text), problems);
    MapNode changed = Overrides.apply(tree, overrides, problems);
    Section top = Section.of(changed, Keys.TOP, problems);
    AccessSettings settings = AccessReader.read(top);
    rejectEtcdSettings(top, file, problems);
    rejectLimitsAndDelays(top, file, problems);
    rejectDatabaseSize(top, file, problems);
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
          .find("etcd")
          .map(MapNode.Entry::value)
          .flatMap(etcd -> etcd instanceof MapNode map ? map.find("version") : Optional.empty())
          .map(version -> version.value() instanceof ListNode list ? list.items() : List.<Node>of())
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
      String fileName, String text, List<ProfileOverride> overrides) throws ProfileException {
    Problems problems = new Problems();
    MapNode tree =
        Overrides.apply(
            YamlTree.parse(fileName, TextFile.plain(text), new Problems()),
            overrides.stream().filter(one -> MemberSettings.of(one.key()).isPresent()).toList(),
            problems);
    Map<String, List<String>> lists = new LinkedHashMap<>();
    if (tree.find("etcd").map(MapNode.Entry::value).orElse(null) instanceof MapNode) {
      Section etcd = Section.withAnyKeys(tree, problems).innerWithAnyKeys("etcd");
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
      String fileName, String text, List<ProfileOverride> overrides) throws ProfileException {
    Problems unchecked = new Problems();
    MapNode tree = YamlTree.parse(fileName, TextFile.plain(text), unchecked);
    return StatedValues.in(Overrides.apply(tree, overrides, unchecked));
  }

  /** Rejects etcd arguments and security settings, which an existing cluster would ignore. */
  private static void rejectEtcdSettings(Section top, String file, Problems problems) {
    Section etcd = top.inner("etcd", Keys.ETCD);
    EtcdSecurity security = PlanReader.security(etcd);
    if (!PlanReader.args(etcd).isEmpty()) {
      problems.add(
          SourceLocation.of(file),
          "etcd.args applies only to managed members, not to an existing cluster; remove it");
    }
    for (String key : List.of("flags", "env")) {
      etcd.report(
          key, key + " applies only to managed members, not to an existing cluster; remove it");
    }
    if (security.tls()) {
      problems.add(
          SourceLocation.of(file),
          "etcd.tls applies only to managed members, not to an existing cluster; remove it or use -p etcd.tls=false, and specify the certificates with access: or --cacert, --cert"
              + " and --key");
    }
    if (security.auth()) {
      problems.add(
          SourceLocation.of(file),
          "etcd.auth applies only to managed members, not to an existing cluster; remove it or use -p etcd.auth=false, and specify the user with access: or --user and"
              + " --password-file");
    }
  }

  private static void rejectDatabaseSize(Section top, String file, Problems problems) {
    boolean inScenario =
        top.node("scenarios").orElse(null) instanceof ListNode list
            && list.items().stream()
                .anyMatch(item -> item instanceof MapNode map && map.find("db-size").isPresent());
    if (top.has("db-size") || inScenario) {
      problems.add(
          SourceLocation.of(file),
          "db-size applies only to managed members, not to an existing cluster; remove it, or remove --endpoints");
    }
  }

  /** Rejects CPU limits and delays, which cannot be applied to an existing cluster. */
  private static void rejectLimitsAndDelays(Section top, String file, Problems problems) {
    if (PlanReader.cpus(top).only(CpuShare.Rule.SHARED) instanceof CpuShare.Cpus) {
      problems.add(
          SourceLocation.of(file),
          "member-cpus applies only to managed members, not to an existing cluster; remove it or use"
              + " -p member-cpus=shared");
    }
    WhatIfReader.read(top)
        .refusalElsewhere()
        .ifPresent(refusal -> problems.add(SourceLocation.of(file), refusal));
    if (!PlanReader.delay(top).none()) {
      problems.add(
          SourceLocation.of(file),
          "peer-delay applies only to managed members, not to an existing cluster; remove it or use"
              + " -p peer-delay=0ms");
    }
  }

  /** Reads the text of a profile. */
  public static String text(Path file) throws ProfileException {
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
    return new ProfileException(new Problem(file.toString(), what));
  }
}
