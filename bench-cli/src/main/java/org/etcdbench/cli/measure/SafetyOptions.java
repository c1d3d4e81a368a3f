package org.etcdbench.cli.measure;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.cluster.Allowance;
import org.etcdbench.core.cluster.existing.ExistingSettings;
import org.etcdbench.core.run.StopRules;
import org.etcdbench.core.scenario.ByteSizes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What whoever runs the members of {@code --endpoints} allows us to do. */
@Heading(Heading.Group.EXISTING)
final class SafetyOptions {

  private static final long MIN_QUOTA_BYTES = 1 << 20;

  @Option(
      names = "--saturate",
      description =
          "With --endpoints: run a profile that comes with etcd-bench as it is written, not at 50"
              + " requests/s.")
  private boolean saturate;

  @Option(
      names = "--stop-if",
      paramLabel = "LIMIT",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "With --endpoints: stop when other clients have to wait: when a separate read takes longer"
              + " than this, or the leader changes. Default: p99>100ms; never: do not stop.")
  private List<String> stopIf = new ArrayList<>();

  @Option(names = "--yes", description = "With --endpoints: start without asking.")
  private boolean yes;

  @Option(
      names = "--hash-up-to",
      paramLabel = "SIZE",
      description =
          "With --endpoints: compare members' data by hashes, before and after each run, if no"
              + " database is larger; members read all their data for it. Default: 256MiB; 0B:"
              + " never.")
  private @Nullable String hashUpTo;

  @Option(
      names = "--quota",
      paramLabel = "SIZE",
      description =
          "With --endpoints: the members' --quota-backend-bytes, such as 8GiB, if they do not report it. Without it a database may grow by only 8 MiB or 5%%.")
  private @Nullable String quota;

  @Option(
      names = "--allow-unreachable",
      description =
          "With --endpoints: start even if a member cannot be reached, and no other reports that it is"
              + " there.")
  private boolean unreachable;

  @Option(
      names = "--allow-mixed-versions",
      description = "With --endpoints: start even if members run different etcd versions.")
  private boolean mixedVersions;

  @Option(
      names = "--allow-growth",
      description =
          "With --endpoints: start even if the writes could fill a database up to 95%%"
              + " of its quota.")
  private boolean growth;

  @Option(
      names = "--allow-compact",
      description =
          "With --endpoints: when a run leaves a database full, or above 80%% of its quota, compact"
              + " the history of all keys.")
  private boolean compact;

  @Option(
      names = "--allow-defrag",
      description = "With --endpoints: then defragment the members, the leader last.")
  private boolean defrag;

  @Option(
      names = "--allow-disarm",
      description = "With --endpoints: then disarm the alarm NOSPACE, if there is space again.")
  private boolean disarm;

  /** Checks what picocli cannot. */
  void check(boolean existing) {
    hashUpToBytes();
    checkLoad(existing);
    if (!existing && hashUpTo != null) {
      throw new UsageException("--hash-up-to is for --endpoints: local members are always asked");
    }
    if (quotaBytes().isPresent() && !existing) {
      throw new UsageException(
          "--quota is for --endpoints; set the quota of managed members with -p etcd.args=--quota-backend-bytes=N");
    }
    Set<Allowance> allowed = allowed();
    if (!existing && !allowed.isEmpty()) {
      throw new UsageException(
          allowed.iterator().next().option() + " is for --endpoints: local members are ours");
    }
  }

  private void checkLoad(boolean existing) {
    if (!stopIf.isEmpty()) {
      try {
        var unused = StopRules.parse(stopIf);
      } catch (IllegalArgumentException e) {
        throw new UsageException("--" + e.getMessage());
      }
    }
    if (existing) {
      return;
    }
    if (saturate) {
      throw new UsageException(
          "--saturate is for --endpoints: on members started for a run a profile runs as written");
    }
    if (!stopIf.isEmpty()) {
      throw new UsageException(
          "--stop-if is for --endpoints: members started for a run have no other clients");
    }
    if (yes) {
      throw new UsageException(
          "--yes is for --endpoints: nothing is asked before members are started");
    }
  }

  /** Whether a shipped profile runs as it is written. */
  boolean saturate() {
    return saturate;
  }

  /** When to stop for the sake of other clients; empty if that is left to the profile. */
  List<String> stopIf() {
    return List.copyOf(stopIf);
  }

  /** Whether to start without asking. */
  boolean yes() {
    return yes;
  }

  Set<Allowance> allowed() {
    Map<Allowance, Boolean> given =
        Map.of(
            Allowance.UNREACHABLE, unreachable,
            Allowance.MIXED_VERSIONS, mixedVersions,
            Allowance.GROWTH, growth,
            Allowance.COMPACT, compact,
            Allowance.DEFRAG, defrag,
            Allowance.DISARM, disarm);
    Set<Allowance> allowed = EnumSet.noneOf(Allowance.class);
    given.forEach(
        (allowance, is) -> {
          if (is) {
            allowed.add(allowance);
          }
        });
    return allowed;
  }

  /** Size of a database beyond which members are not asked for hashes over it. */
  long hashUpToBytes() {
    if (hashUpTo == null) {
      return ExistingSettings.DEFAULT_HASH_UP_TO_BYTES;
    }
    try {
      return ByteSizes.parse(hashUpTo);
    } catch (IllegalArgumentException e) {
      throw new UsageException("--hash-up-to: " + e.getMessage());
    }
  }

  /** The stated quota; empty if there is none. */
  OptionalLong quotaBytes() {
    String text = quota;
    if (text == null) {
      return OptionalLong.empty();
    }
    long bytes = Options.read("--quota", () -> ByteSizes.parse(text));
    if (bytes < MIN_QUOTA_BYTES) {
      throw new UsageException(
          "--quota must be at least 1MiB; give a size with its unit, such as 8GiB, got: '"
              + text
              + "'");
    }
    return OptionalLong.of(bytes);
  }
}
