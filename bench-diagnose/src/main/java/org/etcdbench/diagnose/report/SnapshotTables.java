package org.etcdbench.diagnose.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.rules.Snapshot;
import org.etcdbench.diagnose.rules.Snapshot.Part;
import org.etcdbench.report.chart.SplitBar;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Table;

/**
 * The tables and charts of database files.
 *
 * @param names chooses between the full and the hidden names of keys
 */
record SnapshotTables(Function<Snapshot.Name, String> names) {
  private static final int CHARTED_PREFIXES = 8;

  /** Like etcdctl's sizes, but exact for a few small keys. */
  static String size(long bytes) {
    return bytes < 1000 ? bytes + " B" : Units.decimalBytes(bytes);
  }

  Table space(List<Snapshot> snapshots) {
    return Table.of(
        "",
        "",
        Stream.concat(Stream.of("file", "size"), Stream.of(Part.values()).map(Part::noun)).toList(),
        1,
        snapshots.stream()
            .map(
                one ->
                    Stream.concat(
                            Stream.of(one.file(), size(one.space().sizeBytes())),
                            Stream.of(Part.values()).map(part -> size(one.bytesOf(part))))
                        .toList())
            .toList());
  }

  /** None for an empty database. */
  List<Block> prefixes(Snapshot snapshot, int maxRows) {
    List<List<String>> rows =
        largest(snapshot, maxRows).stream()
            .map(
                one ->
                    List.of(
                        names.apply(one.name()),
                        Units.number(one.contents().keys()),
                        size(one.contents().liveBytes()),
                        size(one.contents().historyBytes())))
            .toList();
    return rows.isEmpty()
        ? List.of()
        : List.of(Table.of("", "", List.of("prefix", "keys", "live data", "history"), 1, rows));
  }

  /** None without keys. */
  List<Block> keys(String caption, String count, List<Snapshot.Key> keys) {
    List<List<String>> rows =
        keys.stream()
            .map(
                key ->
                    List.of(
                        names.apply(key.name()),
                        Units.number(key.count()),
                        size(key.historyBytes())))
            .toList();
    return rows.isEmpty()
        ? List.of()
        : List.of(Table.of(caption, "", List.of("key", count, "history"), 1, rows));
  }

  /** The space of all files, and the predicted sizes and the prefixes of the largest. */
  Block charts(List<Snapshot> snapshots, Snapshot largest) {
    List<SplitBar.Row> files = new ArrayList<>();
    for (Snapshot one : snapshots) {
      files.add(
          bar(one.file(), one.contents(), one.bytesOf(Part.FREE_PAGES), one.space().sizeBytes()));
    }
    Snapshot.Contents all = largest.contents();
    files.add(bar("defragmented", all, 0, largest.space().defragmentedBytes()));
    files.add(bar("also compacted", all.compacted(), 0, largest.space().compactedBytes()));
    List<SplitBar.Row> prefixes =
        largest(largest, CHARTED_PREFIXES).stream()
            .map(one -> bar(names.apply(one.name()), one.contents(), 0, one.contents().bytes()))
            .toList();
    return new Block.Plots(
        List.of(
            Figure.of(
                new SplitBar(
                    "Database size",
                    Unit.DECIMAL_BYTES,
                    files,
                    new SplitBar.Divider(snapshots.size(), "predicted below")),
                "database-size"),
            Figure.of(
                new SplitBar("Largest prefixes", Unit.DECIMAL_BYTES, prefixes, null),
                "database-prefixes")));
  }

  private static SplitBar.Row bar(
      String label, Snapshot.Contents contents, long freeBytes, long sizeBytes) {
    return new SplitBar.Row(
        label,
        List.of(
            part(Part.LIVE_DATA, contents.liveBytes()),
            part(Part.HISTORY, contents.historyBytes()),
            part(Part.FREE_PAGES, freeBytes),
            part(Part.OVERHEAD, sizeBytes - freeBytes - contents.bytes())));
  }

  private static SplitBar.Part part(Part part, long bytes) {
    return new SplitBar.Part(part.noun(), (double) bytes);
  }

  /** The last row sums up those that do not fit. */
  private static List<Snapshot.Prefix> largest(Snapshot snapshot, int maxRows) {
    List<Snapshot.Prefix> all = snapshot.prefixes();
    if (all.size() <= maxRows) {
      return all;
    }
    List<Snapshot.Prefix> rows = new ArrayList<>(all.subList(0, maxRows - 1));
    String label = Units.count(all.size() - rows.size(), "other");
    rows.add(
        new Snapshot.Prefix(
            new Snapshot.Name(label, label),
            Snapshot.Contents.of(all.subList(rows.size(), all.size()))));
    return rows;
  }
}
