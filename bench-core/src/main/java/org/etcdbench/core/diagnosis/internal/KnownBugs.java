package org.etcdbench.core.diagnosis.internal;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The data inconsistency bugs of etcd's releases, from its {@code CHANGELOG} directory. */
public final class KnownBugs {
  private static final Pattern VERSION = Pattern.compile("v?3\\.(\\d{1,3})\\.(\\d{1,3}).*");
  private static final String WITH_DEFRAGMENTATION =
      "can corrupt data if a member is defragmented while it applies a snapshot";

  private static final String WITH_COMPACTION =
      "can go back to an earlier revision after a crash during compaction (etcd#17780)";

  /** A bug in the releases of 3.{@code minor} before the patch {@code fixed}. */
  private record Bug(int minor, int fixed, Severity severity, String effect) {}

  /** The worst bug of each minor version comes first. */
  private static final List<Bug> BUGS =
      List.of(
          new Bug(3, 21, Severity.WARNING, "can corrupt data after a restart (etcd#11652)"),
          new Bug(4, 8, Severity.WARNING, "can corrupt data after a restart (etcd#11652)"),
          new Bug(
              4,
              21,
              Severity.WARNING,
              "can lose a write when the only member crashes (etcd#14370)"),
          new Bug(
              4,
              22,
              Severity.WARNING,
              "can leave members inconsistent if authentication is enabled (etcd#14571)"),
          new Bug(4, 32, Severity.NOTE, WITH_COMPACTION),
          new Bug(4, 38, Severity.NOTE, WITH_DEFRAGMENTATION + " (etcd#20659)"),
          new Bug(
              5,
              3,
              Severity.WARNING,
              "can lose committed writes on a member that is killed under load (etcd#13766)"),
          new Bug(
              5,
              6,
              Severity.WARNING,
              "can leave members inconsistent after a crash during defragmentation (etcd#14685)"),
          new Bug(5, 14, Severity.NOTE, WITH_COMPACTION),
          new Bug(5, 23, Severity.NOTE, WITH_DEFRAGMENTATION + " (etcd#20653)"),
          new Bug(6, 5, Severity.NOTE, WITH_DEFRAGMENTATION + " (etcd#20650)"));

  private KnownBugs() {}

  public static Optional<Problem> of(Source source, String member, String version) {
    Matcher parts = VERSION.matcher(version);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return BUGS.stream()
        .filter(bug -> bug.minor() == Integer.parseInt(parts.group(1)))
        .filter(bug -> Integer.parseInt(parts.group(2)) < bug.fixed())
        .findFirst()
        .map(
            bug ->
                Fault.DATA_BUG
                    .shownBy(
                        source.on(
                            member,
                            Signal.KNOWN_BUGS,
                            1,
                            "etcd %s %s; 3.%s.%s fixes that."
                                .formatted(version, bug.effect(), bug.minor(), bug.fixed())))
                    .as(bug.severity()));
  }
}
