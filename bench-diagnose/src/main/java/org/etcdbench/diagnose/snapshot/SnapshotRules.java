package org.etcdbench.diagnose.snapshot;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Snapshot;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.rules.SpaceRules;

/** Judges the alarms, the space and the agreement of database files. */
public final class SnapshotRules {
  private SnapshotRules() {}

  /**
   * Adds the conclusions from the files.
   *
   * @param outdated whether a file's own cluster has reported its current alarms and sizes
   */
  public static void check(
      List<Snapshot> snapshots, Predicate<Snapshot> outdated, Conclusions found) {
    Conclusions past = new Conclusions();
    for (Snapshot snapshot : snapshots) {
      Conclusions ofState = outdated.test(snapshot) ? past : found;
      snapshot.alarms().forEach(alarm -> ofState.add(alarm(snapshot, alarm)));
      new SpaceRules(Source.SNAPSHOT, ofState)
          .check(
              snapshot.file(), snapshot.space().sizeBytes(), snapshot.space().inUseBytes(), null);
      checkHistory(snapshot, found);
      if (snapshot.damagedMeta()) {
        found.add(damagedMeta(snapshot.file()));
      }
      if (snapshot.checksum() == Snapshot.Checksum.SKIPPED) {
        found.missing("the checksum of " + snapshot.file(), "Add --full, which takes longer.");
      }
    }
    past.problems().forEach(found::earlier);
    compareData(snapshots, found);
  }

  private static Problem alarm(Snapshot snapshot, ActiveAlarm alarm) {
    Fault fault = alarm.noSpace() ? Fault.QUOTA : Fault.CORRUPTION;
    return Problem.of(
        fault,
        Source.SNAPSHOT.on(
            snapshot.file(),
            Signal.ALARMS,
            1,
            "When %s was saved, member %s had the alarm %s."
                .formatted(snapshot.file(), alarm.memberId(), alarm.kind())));
  }

  private static Problem damagedMeta(String file) {
    String sentence =
        file
            + " was read from its other meta page, as etcd would read it, and may lack its last transaction.";
    return Problem.of(Fault.DAMAGED_DATA, Source.SNAPSHOT.on(file, Signal.ERRORS, 1, sentence))
        .as(Severity.NOTE)
        .titled("a meta page of a database is invalid")
        .advising(
            "A power failure or a copy during a write can cause this. " + Fault.KEEP_AND_COMPARE);
  }

  private static void checkHistory(Snapshot snapshot, Conclusions found) {
    Snapshot.Space space = snapshot.space();
    long freedBytes = space.defragmentedBytes() - space.compactedBytes();
    if (!SpaceRules.isMostOf(freedBytes, space.sizeBytes())) {
      return;
    }
    OptionalLong compacted = snapshot.origin().compactedRevision();
    String sentence =
        "%s has %s, and was %s."
            .formatted(
                snapshot.file(),
                Units.groupedCount(snapshot.contents().oldRevisions(), "old revision"),
                compacted.isEmpty()
                    ? "never compacted"
                    : "last compacted "
                        + Units.groupedCount(
                            snapshot.origin().revision() - compacted.getAsLong(), "revision")
                        + " earlier");
    // a busy cluster has much history between its regular compactions
    found.add(
        Problem.of(
                Fault.UNCOMPACTED,
                Source.SNAPSHOT.on(
                    snapshot.file(),
                    Signal.HISTORY_BYTES,
                    (double) snapshot.contents().historyBytes(),
                    sentence))
            .as(compacted.isEmpty() ? Severity.WARNING : Severity.NOTE));
  }

  /** Compares each file with the first one from the same cluster and revision. */
  private static void compareData(List<Snapshot> snapshots, Conclusions found) {
    int equal = 0;
    for (int i = 1; i < snapshots.size(); i++) {
      Snapshot one = snapshots.get(i);
      Optional<Snapshot> peer =
          snapshots.stream()
              .limit(i)
              .filter(other -> other.origin().sameState(one.origin()))
              .findFirst();
      if (peer.isEmpty()) {
        found.missing(
            "whether all files hold equal data, because their revisions or members differ",
            "Add the output of: etcdctl endpoint hashkv --cluster -w json");
      } else if (peer.get().liveDigest() == one.liveDigest()) {
        equal++;
      } else {
        found.add(difference(peer.get(), one));
      }
    }
    if (equal > 0 && equal == snapshots.size() - 1) {
      found.fact("The " + snapshots.size() + " files hold the same live data.");
    }
  }

  /** A damaged copy, or a second cluster with the same names and URLs, looks the same. */
  private static Problem difference(Snapshot first, Snapshot second) {
    String sentence =
        "%s and %s are both at revision %s, but their live data differs."
            .formatted(first.file(), second.file(), Units.number(first.origin().revision()));
    return Problem.of(
            Fault.CORRUPTION,
            Source.SNAPSHOT.onCluster(
                Signal.REVISIONS, (double) first.origin().revision(), sentence))
        .as(Severity.WARNING)
        .titled("database files hold different data")
        .advising(Fault.KEEP_AND_COMPARE);
  }
}
