package org.etcdbench.cli.run;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.cli.console.OptionValues;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.FitnessOptions;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.existing.ExistingSettings;
import org.etcdbench.core.plan.StopRules;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that limit or permit actions on an existing cluster. */
@Heading(Heading.Group.EXISTING)
public final class SafetyOptions {

  @Option(
      names = "--saturate",
      description =
          "With --endpoints: run a built-in profile at its full load instead of limiting it to 50 requests/s, also if the cluster is in use.")
  private boolean saturate;

  @Option(
      names = "--stop-if",
      paramLabel = "LIMIT",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "With --endpoints: protect other clients by stopping when a probe (a separate read) exceeds this latency limit or the leader changes. With disturb --observe, a slow probe pauses the load instead. Use 'never' to disable both checks. Default: p99>100ms, or p99>1s for benchmark.")
  private List<String> stopIf = new ArrayList<>();

  @Option(
      names = "--yes",
      description =
          "With --endpoints or --hosts: start without asking for confirmation, also if the load is heavy and the cluster is in use.")
  private boolean yes;

  @Option(
      names = "--hash-up-to",
      paramLabel = "SIZE",
      description =
          "With --endpoints: compare the members' data hashes before and after each run, if no database is larger than this size, such as 256MiB. Each member then reads all its data, which can delay other clients' writes by seconds. Default: no hashes.")
  private @Nullable String hashUpTo;

  @Mixin private FitnessOptions fitness = new FitnessOptions();

  @Option(
      names = "--allow-growth",
      description =
          "With --endpoints: let the load fill a database to 95%% of its quota instead of 80%%, and start even if the planned writes would not fit.")
  private boolean growth;

  @Option(
      names = "--allow-compact",
      description =
          "With --endpoints: if a database fills up or grows beyond 80%% of its quota during a run, compact the history of all keys. Also lets a profile with api-servers or compact-interval compact it during the run.")
  private boolean compact;

  @Option(
      names = "--allow-defrag",
      description =
          "With --endpoints: if a database fills up or grows beyond 80%% of its quota during a run, defragment the members, the leader last.")
  private boolean defrag;

  @Option(
      names = "--allow-disarm",
      description =
          "With --endpoints: if a run fills a database, disarm the NOSPACE alarm, provided that no database is still above 95%% of its quota and no other alarm is active.")
  private boolean disarm;

  @Option(
      names = "--allow-large-range",
      description =
          "With --endpoints: read existing keys even if their size times the number of clients exceeds 256 MiB, which can exhaust a member's memory.")
  private boolean largeRange;

  private long defaultHashUpToBytes;

  /** Validates option values and combinations. */
  void check(boolean existing, boolean onHosts) {
    hashUpToBytes();
    checkLoad(existing);
    if (yes && !existing && !onHosts) {
      throw new UsageException(
          "--yes requires --endpoints or --hosts: runs on this machine never ask for confirmation");
    }
    if (!existing && hashUpTo != null) {
      throw new UsageException(
          "--hash-up-to requires --endpoints: the data hashes of managed members are always compared");
    }
    if (quotaBytes().isPresent() && !existing) {
      throw new UsageException(
          "--quota requires --endpoints; set the quota of managed members with -p etcd.args=--quota-backend-bytes=N");
    }
    Set<Allowance> allowed = allowed();
    if (!existing && !allowed.isEmpty()) {
      throw new UsageException(
          allowed.iterator().next().option()
              + " requires --endpoints: managed members need no such permission");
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
          "--saturate requires --endpoints: managed members always get the profile's full load");
    }
    if (!stopIf.isEmpty()) {
      throw new UsageException(
          "--stop-if requires --endpoints: managed members have no other clients");
    }
  }

  /** Whether a built-in profile runs at its full load. */
  public boolean saturate() {
    return saturate;
  }

  /** The stop rules that protect other clients; empty if the profile's rules apply. */
  public List<String> stopIf() {
    return List.copyOf(stopIf);
  }

  /** Whether to start without asking. */
  boolean yes() {
    return yes;
  }

  Set<Allowance> allowed() {
    Map<Allowance, Boolean> given =
        Map.of(
            Allowance.GROWTH,
            growth,
            Allowance.COMPACT,
            compact,
            Allowance.DEFRAG,
            defrag,
            Allowance.DISARM,
            disarm,
            Allowance.LARGE_RANGE,
            largeRange);
    Set<Allowance> allowed = EnumSet.noneOf(Allowance.class);
    allowed.addAll(fitness.allowed());
    given.forEach(
        (allowance, is) -> {
          if (is) {
            allowed.add(allowance);
          }
        });
    return allowed;
  }

  /** Compares data hashes, unless {@code --hash-up-to} sets another limit. */
  public void requestHashes() {
    defaultHashUpToBytes = ExistingSettings.MODERATE_HASH_BYTES;
  }

  /** The largest database size for which data hashes are compared; 0 for none. */
  long hashUpToBytes() {
    String text = hashUpTo;
    return text == null
        ? defaultHashUpToBytes
        : Options.read("--hash-up-to", () -> OptionValues.bytes(text));
  }

  OptionalLong quotaBytes() {
    return fitness.quotaBytes();
  }
}
