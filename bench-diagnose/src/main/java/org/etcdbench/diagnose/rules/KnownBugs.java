package org.etcdbench.diagnose.rules;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;

/** The consistency bugs of etcd's releases, from its {@code CHANGELOG} directory. */
public final class KnownBugs {
  private static final Pattern VERSION = Pattern.compile("v?3\\.(\\d{1,3})\\.(\\d{1,3}).*");
  private static final String WITH_DEFRAGMENTATION =
      "can corrupt data if a member is defragmented while it applies a snapshot";

  private static final String WITH_COMPACTION =
      "can go back to an earlier revision after a crash during compaction (etcd#17780)";
  private static final String WITH_PAUSE =
      "can answer a linearizable read with old data after its process was paused";

  /** The consequence of a bug. */
  private enum Kind {
    SERIOUS_DAMAGE,
    RARE_DAMAGE,
    STALE_READS
  }

  /** A bug in the releases of 3.{@code minor} before the patch {@code fixed}. */
  private record Bug(int minor, int fixed, Kind kind, String effect) {
    Problem in(Source source, String member, String version) {
      String sentence = "etcd %s %s; 3.%s.%s fixes that.".formatted(version, effect, minor, fixed);
      Problem problem =
          Problem.of(Fault.DATA_BUG, source.on(member, Signal.KNOWN_BUGS, 1, sentence));
      return switch (kind) {
        case SERIOUS_DAMAGE -> problem;
        case RARE_DAMAGE -> problem.as(Severity.NOTE);
        case STALE_READS ->
            problem
                .as(Severity.NOTE)
                .titled("this etcd version can return stale reads")
                .advising("Upgrade to the latest patch release.");
      };
    }
  }

  // etcd#21432 (transactions that read at a revision) is omitted: no release before 3.7.0 fixes it
  /** The worst bug of each minor version comes first. */
  private static final List<Bug> BUGS =
      List.of(
          new Bug(3, 21, Kind.SERIOUS_DAMAGE, "can corrupt data after a restart (etcd#11652)"),
          new Bug(4, 8, Kind.SERIOUS_DAMAGE, "can corrupt data after a restart (etcd#11652)"),
          new Bug(
              4,
              21,
              Kind.SERIOUS_DAMAGE,
              "can lose a write when the only member crashes (etcd#14370)"),
          new Bug(
              4,
              22,
              Kind.SERIOUS_DAMAGE,
              "can leave members inconsistent if authentication is enabled (etcd#14571)"),
          new Bug(4, 32, Kind.RARE_DAMAGE, WITH_COMPACTION),
          new Bug(4, 38, Kind.RARE_DAMAGE, WITH_DEFRAGMENTATION + " (etcd#20659)"),
          new Bug(4, 42, Kind.STALE_READS, WITH_PAUSE + " (etcd#21423)"),
          new Bug(
              5,
              3,
              Kind.SERIOUS_DAMAGE,
              "can lose committed writes on a member that is killed under load (etcd#13766)"),
          new Bug(
              5,
              6,
              Kind.SERIOUS_DAMAGE,
              "can leave members inconsistent after a crash during defragmentation (etcd#14685)"),
          new Bug(5, 14, Kind.RARE_DAMAGE, WITH_COMPACTION),
          new Bug(5, 23, Kind.RARE_DAMAGE, WITH_DEFRAGMENTATION + " (etcd#20653)"),
          new Bug(5, 28, Kind.STALE_READS, WITH_PAUSE + " (etcd#21421)"),
          new Bug(6, 5, Kind.RARE_DAMAGE, WITH_DEFRAGMENTATION + " (etcd#20650)"),
          new Bug(6, 9, Kind.STALE_READS, WITH_PAUSE + " (etcd#21417)"));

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
        .map(bug -> bug.in(source, member, version));
  }
}
