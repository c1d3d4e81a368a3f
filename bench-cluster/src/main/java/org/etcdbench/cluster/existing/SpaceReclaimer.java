package org.etcdbench.cluster.existing;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.cluster.operate.DefragListener;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.DefragReport;
import org.etcdbench.core.result.member.DefragStep;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/**
 * Reclaims space in full or nearly full databases after the run's keys are deleted. Compacts,
 * defragments and disarms the alarm where allowed, and reports the remaining manual steps.
 */
final class SpaceReclaimer {
  private static final DefragListener NO_LISTENER =
      new DefragListener() {
        @Override
        public void begins(String endpoint, boolean leader, long sizeBytes) {
          // only the final report is needed
        }

        @Override
        public void ended(DefragStep step) {
          // only the final report is needed
        }
      };

  private final Snapshots snapshots;
  private final MemberFacts facts;
  private final List<URI> urls;
  private final Access access;
  private final Time time;
  private final Set<Allowance> allowed;
  private final PageReuse reuse;
  private final List<String> sentences = new ArrayList<>();

  SpaceReclaimer(
      Snapshots snapshots,
      MemberFacts facts,
      List<URI> urls,
      Access access,
      Time time,
      Set<Allowance> allowed,
      PageReuse reuse) {
    this.snapshots = snapshots;
    this.facts = facts;
    this.urls = urls;
    this.access = access;
    this.time = time;
    this.allowed = allowed;
    this.reuse = reuse;
  }

  /** Drops the history of all keys before a revision. */
  interface Compaction {
    void upTo(long revision) throws ClusterException;
  }

  /** Returns messages about completed and remaining steps; empty if no database is full. */
  List<String> run(Compaction compaction) throws ClusterException, InterruptedException {
    ClusterSnapshot cluster = snapshots.take(false);
    if (noSpace(cluster).isEmpty() && fullest(cluster, QuotaLimits.START_PCT).isEmpty()) {
      return List.of();
    }
    try (Operator operator = Operator.open(urls, access, time)) {
      if (allowed.contains(Allowance.COMPACT) && cluster.revision().isPresent()) {
        compaction.upTo(cluster.revision().getAsLong());
        sentences.add(
            "the history of all keys was compacted up to revision "
                + cluster.revision().getAsLong()
                + ", as allowed by "
                + Allowance.COMPACT.option());
      }
      if (allowed.contains(Allowance.DEFRAG)) {
        defragment(operator);
      }
      if (allowed.contains(Allowance.DISARM)) {
        disarm(operator);
      }
    }
    reportRemainingSteps(snapshots.take(false));
    return List.copyOf(sentences);
  }

  private static List<ActiveAlarm> noSpace(ClusterSnapshot cluster) {
    return cluster.raised().stream().filter(ActiveAlarm::noSpace).toList();
  }

  /** A file that took the writes in its free pages is as the run found it. */
  private Optional<String> fullest(ClusterSnapshot cluster, int pct) {
    return cluster.members().stream()
        .filter(member -> Fitness.fullerThan(member, pct) && !reuse.covers(member))
        .max((a, b) -> Long.compare(a.dbSizeBytes(), b.dbSizeBytes()))
        .map(SpaceReclaimer::size);
  }

  private static String size(MemberStatus member) {
    return "the database of "
        + member.name()
        + " uses "
        + Units.bytes(member.dbSizeBytes())
        + " of its quota of "
        + Units.bytes(member.quota().orElseThrow())
        + ", of which "
        + Units.bytes(member.dbSizeInUseBytes())
        + " is live data";
  }

  private void defragment(Operator operator) throws InterruptedException {
    DefragReport report =
        operator.defragment(new OtherVoters(snapshots, facts, allowed, time), NO_LISTENER);
    for (DefragStep step : report.steps()) {
      sentences.add(
          step.outcome() == DefragStep.Outcome.DONE
              ? step.endpoint()
                  + " was defragmented from "
                  + size(step.sizeBeforeBytes())
                  + " to "
                  + size(step.sizeAfterBytes())
                  + ", as allowed by "
                  + Allowance.DEFRAG.option()
              : step.endpoint() + " was not defragmented" + because(step.error()));
    }
    if (!report.trouble().isEmpty()) {
      sentences.add("defragmentation ran into a problem" + because(report.trouble()));
    }
  }

  private static String because(String reason) {
    return reason.isEmpty() ? "" : ": " + reason;
  }

  private static String size(@Nullable Long bytes) {
    return bytes == null ? "an unknown size" : Units.bytes(bytes);
  }

  /** Disarms only NOSPACE, and only if there is enough space for it to stay off. */
  private void disarm(Operator operator) throws ClusterException, InterruptedException {
    ClusterSnapshot cluster = snapshots.take(false);
    List<ActiveAlarm> raised = noSpace(cluster);
    boolean others = raised.size() < cluster.raised().size();
    if (raised.isEmpty() || others || fullest(cluster, QuotaLimits.MAX_PCT).isPresent()) {
      return;
    }
    operator.disarm();
    sentences.add(
        "the NOSPACE alarm on member "
            + raised.stream().map(ActiveAlarm::memberId).collect(Collectors.joining(", "))
            + " was disarmed, as allowed by "
            + Allowance.DISARM.option());
  }

  private void reportRemainingSteps(ClusterSnapshot cluster) {
    List<ActiveAlarm> raised = noSpace(cluster);
    Optional<String> full = fullest(cluster, QuotaLimits.START_PCT);
    if (raised.isEmpty() && full.isEmpty()) {
      sentences.add("no alarm is active now and no database is full");
      return;
    }
    if (!raised.isEmpty()) {
      String endpoints =
          urls.stream().map(URI::toString).collect(Collectors.joining(",", " --endpoints ", ""));
      sentences.add(
          "the NOSPACE alarm is active on member "
              + raised.stream().map(ActiveAlarm::memberId).collect(Collectors.joining(", "))
              + ", so the cluster rejects writes: compact its history ("
              + "etcdctl compact "
              + cluster.revision().orElse(0)
              + "), defragment its members (etcdctl defrag --cluster, or etcd-bench cluster"
              + " defrag --allow-defrag"
              + endpoints
              + "), then disarm the alarm (etcdctl alarm disarm, or etcd-bench cluster"
              + " alarms --disarm"
              + endpoints
              + "); "
              + Allowance.COMPACT.option()
              + ", "
              + Allowance.DEFRAG.option()
              + " and "
              + Allowance.DISARM.option()
              + " let a run do this automatically");
    }
    full.ifPresent(
        size ->
            sentences.add(
                size + "; compact the history and defragment to free the remaining space"));
  }
}
