package org.etcdbench.core.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/** Checks the database size, and reports known compaction bugs. */
public final class DatabaseChecks {
  /** Introduced in 3.5.16, and fixed in 3.5.19 (etcd's CHANGELOG-3.5.md). */
  private static final Pattern WITHOUT_PAUSE = Pattern.compile("3\\.5\\.1[678]");

  /** The version that other compacting tests use by default, so it is often in the cache. */
  private static final String WITH_PAUSE = "3.5.30";

  /** Fixed in 3.5.22 and 3.6.0. */
  private static final Pattern OMITS_BATCHES =
      Pattern.compile("3\\.4\\.\\d+|3\\.5\\.(1?\\d|2[01])");

  private DatabaseChecks() {}

  /** A note if a run did not start with the requested size. */
  public static Optional<Finding> size(Scenario scenario, ClusterSnapshot before) {
    return scenario
        .stored()
        .flatMap(
            database ->
                before.answered().stream()
                    .map(MemberStatus::dbSizeBytes)
                    .max(Long::compare)
                    .filter(bytes -> !database.accepts(bytes))
                    .map(
                        bytes ->
                            new Finding(
                                Finding.Code.DB_SIZE_DIFFERS,
                                "a run started with a database of "
                                    + Units.bytes(bytes)
                                    + " instead of "
                                    + ByteSizes.exact(database.sizeBytes())
                                    + ", because of the tests' own keys and writes")));
  }

  public static boolean compacted(List<MemberMetrics> members) {
    return members.stream()
        .anyMatch(
            member ->
                member
                        .counter(EtcdMetric.COMPACTED_KEYS.id())
                        .filter(keys -> keys.increase() > 0)
                        .isPresent()
                    || member
                        .histogram(EtcdMetric.COMPACTION_PAUSE.id())
                        .filter(pauses -> pauses.count() > 0)
                        .isPresent());
  }

  /**
   * The known faults of these members' versions, for a run in which they compacted.
   *
   * @param managed whether the run started the members, so that an option selects their version
   */
  public static List<Finding> compaction(ClusterSnapshot cluster, boolean managed) {
    List<Finding> findings = new ArrayList<>();
    for (String version :
        cluster.answered().stream().map(MemberStatus::version).distinct().toList()) {
      if (WITHOUT_PAUSE.matcher(version).matches()) {
        findings.add(
            new Finding(
                Finding.Code.COMPACTION_BUG,
                "etcd "
                    + version
                    + " compacted during the measurement, and has a bug that can delay requests then (etcd#19406, fixed in 3.5.19)"
                    + (managed ? "; to avoid it, use --etcd-version " + WITH_PAUSE : "")));
      }
      if (OMITS_BATCHES.matcher(version).matches()) {
        findings.add(
            new Finding(
                Finding.Code.COMPACTION_PAUSES_INCOMPLETE,
                "etcd "
                    + version
                    + " omits some batches from its compaction pause metric (fixed in 3.5.22), so do not compare that metric with later versions"));
      }
    }
    return findings;
  }
}
