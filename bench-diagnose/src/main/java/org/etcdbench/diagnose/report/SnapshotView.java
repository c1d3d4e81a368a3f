package org.etcdbench.diagnose.report;

import static org.etcdbench.diagnose.report.SnapshotTables.size;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.rules.Snapshot;
import org.etcdbench.diagnose.rules.SnapshotPair;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Tone;

/** Explains what fills one or more database files. The summary describes the largest. */
final class SnapshotView {
  private static final int MAX_PREFIXES = 50;

  /** The predicted sizes are not more precise than this share. */
  private static final double NEGLIGIBLE_SHARE = 0.02;

  private final List<Snapshot> all;
  private final Snapshot largest;
  private final SnapshotTables tables;

  /** Creates the view of at least one file. */
  SnapshotView(List<Snapshot> all, Function<Snapshot.Name, String> names) {
    this.all = all;
    this.largest = Snapshot.largest(all).orElseThrow();
    this.tables = new SnapshotTables(names);
  }

  /** Sentences on why the files differ, and on what can be freed; none without files. */
  static List<String> answer(List<Snapshot> all) {
    return Stream.concat(
            SnapshotPair.extremes(all).map(SnapshotPair::explanation).stream(),
            Snapshot.largest(all).map(SnapshotView::savings).stream())
        .toList();
  }

  private static String savings(Snapshot snapshot) {
    Snapshot.Space space = snapshot.space();
    String now = snapshot.file() + " has " + size(space.sizeBytes()) + ". ";
    double negligibleBytes = NEGLIGIBLE_SHARE * space.sizeBytes();
    if (space.sizeBytes() - space.compactedBytes() <= negligibleBytes) {
      return now + "Compacting and defragmenting would free almost nothing.";
    }
    long defragmentedBytes = Math.min(space.sizeBytes(), space.defragmentedBytes());
    LongFunction<String> amount =
        bytes -> bytes <= negligibleBytes ? "almost nothing" : size(bytes);
    return now
        + "Defragmenting would free %s. Compacting first would free %s more, and leave about %s."
            .formatted(
                amount.apply(space.sizeBytes() - defragmentedBytes),
                amount.apply(defragmentedBytes - space.compactedBytes()),
                size(space.compactedBytes()));
  }

  /** The blocks before the sections of a full report or a page. */
  List<Block> overview() {
    return List.of(tables.charts(all, largest), tables.space(all));
  }

  /** The blocks of a terminal's summary. */
  List<Block> summary(int maxPrefixes) {
    List<Block> blocks = new ArrayList<>(List.of(tables.space(all)));
    blocks.addAll(tables.prefixes(largest, maxPrefixes));
    List<Block.Note> notes = new ArrayList<>(List.of(note("Contents", contents(largest))));
    busiestKey().ifPresent(text -> notes.add(note("Busiest key", text)));
    blocks.add(new Block.Notes(notes));
    return blocks;
  }

  private Optional<String> busiestKey() {
    return Stream.concat(
            largest.mostRewritten().stream()
                .map(
                    key ->
                        "%s has %s (%s)."
                            .formatted(
                                tables.names().apply(key.name()),
                                Units.groupedCount(key.count(), "old revision"),
                                size(key.historyBytes()))),
            largest.mostWritten().stream()
                .map(
                    key ->
                        "%s was written %s times."
                            .formatted(
                                tables.names().apply(key.name()), Units.number(key.count()))))
        .findFirst();
  }

  private static String contents(Snapshot snapshot) {
    return "%s, %s, %s and %s, at revision %s."
        .formatted(
            Units.groupedCount(snapshot.contents().keys(), "key"),
            Units.groupedCount(snapshot.contents().oldRevisions(), "old revision"),
            Units.groupedCount(snapshot.leases().count(), "lease"),
            Units.groupedCount(snapshot.alarms().size(), "alarm"),
            Units.number(snapshot.origin().revision()));
  }

  private static Block.Note note(String word, String text) {
    return new Block.Note(Tone.NEUTRAL, word, "", text, "");
  }

  /** One for each file. */
  List<Section> sections() {
    return IntStream.range(0, all.size())
        .mapToObj(i -> section("database-" + (i + 1), all.get(i)))
        .toList();
  }

  private Section section(String id, Snapshot snapshot) {
    List<Block> blocks = new ArrayList<>(List.of(facts(snapshot)));
    blocks.addAll(tables.prefixes(snapshot, MAX_PREFIXES));
    blocks.addAll(
        tables.keys(
            "Most rewritten keys since the last compaction",
            "old revisions",
            snapshot.mostRewritten()));
    blocks.addAll(
        tables.keys("Most written keys since their creation", "writes", snapshot.mostWritten()));
    return new Section(
        id,
        snapshot.file(),
        "Prefixes, keys and leases. A name that begins with # is hidden.",
        snapshot.equals(largest),
        blocks);
  }

  private static Block facts(Snapshot snapshot) {
    OptionalLong compacted = snapshot.origin().compactedRevision();
    return new Block.Facts(
        List.of(
            new Block.Fact("Contents", contents(snapshot)),
            new Block.Fact(
                "Space",
                savings(snapshot)
                    + " A compaction alone frees pages for reuse, but never shrinks the file. Overhead is mostly the unused rest of each page."),
            new Block.Fact(
                "Last compaction",
                compacted.isEmpty()
                    ? "none"
                    : "at revision " + Units.number(compacted.getAsLong())),
            new Block.Fact("Leases", leases(snapshot.leases())),
            new Block.Fact(
                "Cluster",
                Units.groupedCount(snapshot.origin().memberIds().size(), "member")
                    + snapshot.origin().version().map(version -> ", etcd " + version).orElse("")),
            new Block.Fact(
                "File",
                "%s on disk, with %s entries in all buckets. %s"
                    .formatted(
                        size(snapshot.space().fileBytes()),
                        Units.number(snapshot.entries()),
                        checksum(snapshot)))));
  }

  private static String leases(Snapshot.Leases leases) {
    return leases.count() == 0
        ? "none"
        : "%s, with %s (%s) in all, and up to %s each; %s without keys. The longest TTL is %s s."
            .formatted(
                Units.number(leases.count()),
                Units.groupedCount(leases.keys(), "key"),
                size(leases.bytes()),
                Units.number(leases.mostKeys()),
                Units.number(leases.withoutKeys()),
                Units.number(leases.longestTtlSeconds()));
  }

  private static String checksum(Snapshot snapshot) {
    return switch (snapshot.checksum()) {
      case VERIFIED -> "Its checksum is correct.";
      case SKIPPED -> "Its checksum was not verified.";
      case ABSENT -> "It has no checksum, so damage within a value would go unnoticed.";
    };
  }
}
