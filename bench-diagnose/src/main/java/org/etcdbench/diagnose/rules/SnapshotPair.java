package org.etcdbench.diagnose.rules;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.rules.Snapshot.Part;

/** Two database files, and why their sizes differ. */
public record SnapshotPair(Snapshot larger, Snapshot smaller) {
  /** Parts below this share of the largest difference are not mentioned. */
  private static final double NOTABLE_SHARE = 0.05;

  /** The largest and the smallest of several files; empty for a single one. */
  public static Optional<SnapshotPair> extremes(List<Snapshot> all) {
    List<Snapshot> sorted =
        all.stream().sorted(Comparator.comparingLong(one -> -one.space().sizeBytes())).toList();
    return sorted.size() < 2
        ? Optional.empty()
        : Optional.of(new SnapshotPair(sorted.get(0), sorted.get(sorted.size() - 1)));
  }

  public long extraBytes() {
    return larger.space().sizeBytes() - smaller.space().sizeBytes();
  }

  /** Negative if the smaller file has more of this part. */
  public long extraBytes(Part part) {
    return larger.bytesOf(part) - smaller.bytesOf(part);
  }

  /** The part that adds most to the larger file; empty if the sizes are equal. */
  public Optional<Part> cause() {
    return Stream.of(Part.values())
        .max(Comparator.comparingLong(this::extraBytes))
        .filter(any -> extraBytes() > 0);
  }

  /** Sentences on the difference and its reason. */
  public String explanation() {
    return cause()
        .map(
            cause ->
                "%s is %s larger than %s: it has %s. %s"
                    .formatted(
                        larger.file(),
                        Units.decimalBytes(extraBytes()),
                        smaller.file(),
                        parts(cause),
                        reason(cause)))
        .orElse("The databases have the same size.");
  }

  private String parts(Part cause) {
    return Words.list(
        Stream.of(Part.values())
            .filter(part -> Math.abs(extraBytes(part)) >= NOTABLE_SHARE * extraBytes(cause))
            .sorted(Comparator.comparingLong(part -> -extraBytes(part)))
            .map(
                part ->
                    Units.decimalBytes(Math.abs(extraBytes(part)))
                        + (extraBytes(part) > 0 ? " more in " : " less in ")
                        + part.noun())
            .toList());
  }

  private String reason(Part cause) {
    if (!larger.origin().sameCluster(smaller.origin())) {
      return "The files have no member in common, so they may be from different clusters.";
    }
    if (cause == Part.FREE_PAGES || cause == Part.OVERHEAD) {
      return "Each member keeps its own unused space until it is defragmented.";
    }
    if (cause == Part.HISTORY
        && larger.origin().compactedRevision().orElse(0)
            < smaller.origin().compactedRevision().orElse(0)) {
      return "Only the smaller one has finished the compaction at revision "
          + Units.number(smaller.origin().compactedRevision().orElseThrow())
          + ".";
    }
    if (larger.origin().sameState(smaller.origin())) {
      return cause == Part.HISTORY
          ? "A compaction may have been in progress."
          : "Both are at the same revision, so their live data should be equal.";
    }
    return "They were saved at different revisions, "
        + Units.number(larger.origin().revision())
        + " and "
        + Units.number(smaller.origin().revision())
        + ".";
  }
}
