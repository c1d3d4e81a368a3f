package org.etcdbench.core.profile;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.run.EtcdSecurity;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.text.NoTextException;
import org.etcdbench.core.text.TextFile;

/**
 * Reads profiles; {@code docs/reference/profiles.md} is the reference of their format. Without
 * state, and so safe to use from several threads.
 */
public final class Profiles {
  /** Something else was named by mistake; the parser takes many seconds over a few MiB. */
  private static final int MAX_BYTES = 1 << 20;

  private Profiles() {}

  /**
   * Reads a file.
   *
   * @param overrides what to change in it, in the order given
   * @param names by which a scenario may choose its target
   * @throws ProfileException with all that is wrong with the file or the overrides
   */
  public static Plan read(Path file, List<ProfileOverride> overrides, MemberNames names)
      throws ProfileException {
    return parse(file.toString(), text(file), overrides, names);
  }

  /**
   * Reads the text of a profile.
   *
   * @param fileName names the text in messages and, without extension, the plan
   * @param overrides what to change in it, in the order given
   * @param names by which a scenario may choose its target
   * @throws ProfileException with all that is wrong with the text or the overrides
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
   * Reads from a file how members that are there already let us in, which must be known before it
   * is known what the file may say of them.
   *
   * @param overrides what to change in it, in the order given
   * @throws ProfileException with what is wrong with that part, or that the file equips members of
   *     ours, of which there will be none
   */
  public static AccessSettings access(Path file, List<ProfileOverride> overrides)
      throws ProfileException {
    return access(file.toString(), text(file), overrides);
  }

  /** The same for the text of a profile. */
  public static AccessSettings access(String file, String text, List<ProfileOverride> overrides)
      throws ProfileException {
    Problems problems = new Problems();
    MapNode tree = YamlTree.parse(file, TextFile.plain(text), problems);
    MapNode changed = Overrides.apply(tree, overrides, problems);
    Section top = Section.of(changed, Keys.TOP, problems);
    AccessSettings settings = AccessReader.read(top);
    refuseToEquip(top, file, problems);
    refuseToPlace(top, file, problems);
    refuseToFill(top, file, problems);
    problems.throwIfAny();
    return settings;
  }

  /**
   * The versions of etcd between which a file has the clusters of a run take turns: the list that
   * stands at {@code etcd.version}. Whoever runs it gives one of them as an override to {@link
   * #read}, which knows one version only.
   *
   * @return empty if it has no list there, or cannot be read, which {@link #read} explains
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

  /** Who asked for members with arguments, or secured ones, would be measured without. */
  private static void refuseToEquip(Section top, String file, Problems problems) {
    Section etcd = top.inner("etcd", Keys.ETCD);
    EtcdSecurity security = PlanReader.security(etcd);
    if (!PlanReader.args(etcd).isEmpty()) {
      problems.add(
          Place.of(file),
          "etcd.args applies only to managed members, not to an existing cluster; remove it");
    }
    if (security.tls()) {
      problems.add(
          Place.of(file),
          "etcd.tls applies only to managed members, not to an existing cluster; remove it or use -p etcd.tls=false, and specify the certificates with access: or --cacert, --cert"
              + " and --key");
    }
    if (security.auth()) {
      problems.add(
          Place.of(file),
          "etcd.auth applies only to managed members, not to an existing cluster; remove it or use -p etcd.auth=false, and specify the user with access: or --user and"
              + " --password-file");
    }
  }

  private static void refuseToFill(Section top, String file, Problems problems) {
    boolean inScenario =
        top.node("scenarios").orElse(null) instanceof ListNode list
            && list.items().stream()
                .anyMatch(item -> item instanceof MapNode map && map.find("db-size").isPresent());
    if (top.has("db-size") || inScenario) {
      problems.add(
          Place.of(file),
          "db-size applies only to managed members, not to an existing cluster; remove it, or remove --endpoints");
    }
  }

  /** An existing cluster is where it is: a limit that is not set must not be believed. */
  private static void refuseToPlace(Section top, String file, Problems problems) {
    if (PlanReader.cpus(top).only(CpuShare.Rule.SHARED) instanceof CpuShare.Cpus) {
      problems.add(
          Place.of(file),
          "member-cpus applies only to managed members, not to an existing cluster; remove it or use"
              + " -p member-cpus=shared");
    }
    WhatIfReader.read(top)
        .refusalElsewhere()
        .ifPresent(refusal -> problems.add(Place.of(file), refusal));
    if (!PlanReader.delay(top).none()) {
      problems.add(
          Place.of(file),
          "peer-delay applies only to managed members, not to an existing cluster; remove it or use"
              + " -p peer-delay=0ms");
    }
  }

  /** Reads the text of a profile, in any of the usual encodings. */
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
