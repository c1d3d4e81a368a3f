package org.etcdbench.cli.options;

import java.util.EnumSet;
import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.cli.console.OptionValues;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cluster.Allowance;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that decide whether an existing cluster is accepted, by a run and by the preflight. */
@Heading(Heading.Group.EXISTING)
public final class FitnessOptions {
  private static final long MIN_QUOTA_BYTES = 1 << 20;

  @Option(
      names = "--quota",
      paramLabel = "SIZE",
      description =
          "With --endpoints: the members' --quota-backend-bytes, such as 8GiB (at least 1MiB), for members that do not report it. If the quota is unknown, a database may grow by only 8 MiB or 5%%, whichever is more.")
  private @Nullable String quota;

  @Option(
      names = "--allow-unreachable",
      description =
          "With --endpoints: accept an unreachable member that is not among them, if its state is unknown. A member that is known to be down is always refused.")
  private boolean unreachable;

  @Option(
      names = "--allow-mixed-versions",
      description = "With --endpoints: accept members that run different etcd versions.")
  private boolean mixedVersions;

  public Set<Allowance> allowed() {
    Set<Allowance> allowed = EnumSet.noneOf(Allowance.class);
    if (unreachable) {
      allowed.add(Allowance.UNREACHABLE);
    }
    if (mixedVersions) {
      allowed.add(Allowance.MIXED_VERSIONS);
    }
    return allowed;
  }

  /** The stated quota; empty if there is none. */
  public OptionalLong quotaBytes() {
    String text = quota;
    if (text == null) {
      return OptionalLong.empty();
    }
    long bytes = Options.read("--quota", () -> OptionValues.bytes(text));
    if (bytes < MIN_QUOTA_BYTES) {
      throw new UsageException(
          "--quota must be at least 1MiB and include a unit, such as 8GiB, got: '" + text + "'");
    }
    return OptionalLong.of(bytes);
  }
}
