package org.etcdbench.cluster.existing;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints of an existing cluster and the actions allowed on it.
 *
 * @param urls one or more client URLs of distinct members
 * @param runId makes the key prefix unique: {@code /etcd-bench/<run id>/}
 * @param keepData whether to keep the run's keys afterwards
 * @param allowed the actions that the operator has allowed
 * @param hashUpToBytes the largest database for which hashes are compared; 0 for none
 * @param growthBytes the minimum expected database growth over all runs; 0 if unknown
 * @param version the etcd version that all members must run
 * @param readOnlyKey a key that the user may read, if the run writes nothing; otherwise null
 * @param startedByTool whether etcd-bench started the members
 */
public record ExistingSettings(
    List<URI> urls,
    String runId,
    boolean keepData,
    Set<Allowance> allowed,
    long hashUpToBytes,
    long growthBytes,
    VersionPrefix version,
    @Nullable String readOnlyKey,
    boolean startedByTool) {
  /**
   * The limit for hashes that are requested without one. Hashing this much takes about a second,
   * and can delay writes for longer.
   */
  public static final long MODERATE_HASH_BYTES = 256L << 20;

  public ExistingSettings {
    urls = List.copyOf(urls);
    allowed = Set.copyOf(allowed);
    Objects.requireNonNull(runId, "runId is null");
    Objects.requireNonNull(version, "version is null");
    Require.atLeast("endpoints", urls.size(), 1);
    Require.atLeast("hash-up-to", hashUpToBytes, 0);
    Require.atLeast("growth", growthBytes, 0);
  }

  /** Returns default settings: no extra actions allowed, no hashes, and unknown database growth. */
  public static ExistingSettings of(List<URI> urls, String runId) {
    return new ExistingSettings(urls, runId, false, Set.of(), 0, 0, VersionPrefix.ANY, null, false);
  }

  boolean readOnly() {
    return readOnlyKey != null;
  }

  /** Returns the prefix of all keys that the run writes. */
  public String prefix() {
    return RunPrefix.OF_ALL + runId + "/";
  }
}
