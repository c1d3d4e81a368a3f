package org.etcdbench.diagnose.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.etcdbench.diagnose.rules.Snapshot;
import org.etcdbench.diagnose.rules.SnapshotPair;
import org.etcdbench.report.export.JsonFields;

/** The database files of a diagnosis as JSON. It is usually saved, so key names are hidden. */
final class SnapshotJson {
  private SnapshotJson() {}

  static void put(ObjectNode root, List<Snapshot> snapshots) {
    JsonFields.array(root, "snapshots", snapshots, SnapshotJson::snapshot);
    JsonFields.objectOrNull(
        root,
        "sizeDifference",
        SnapshotPair.extremes(snapshots),
        (node, pair) ->
            node.put("larger", pair.larger().file())
                .put("smaller", pair.smaller().file())
                .put("bytes", pair.extraBytes())
                .put(
                    "cause", pair.cause().map(part -> part.noun().replace(' ', '-')).orElse(null)));
  }

  private static void snapshot(ObjectNode node, Snapshot snapshot) {
    Snapshot.Origin origin = snapshot.origin();
    Snapshot.Space space = snapshot.space();
    node.put("file", snapshot.file())
        .put("checksum", JsonFields.lower(snapshot.checksum()))
        .put("clusterVersion", origin.version().orElse(null))
        .put("revision", origin.revision())
        .put(
            "compactedRevision",
            origin.compactedRevision().stream().boxed().findFirst().orElse(null))
        .put("entries", snapshot.entries())
        .put("fileBytes", space.fileBytes())
        .put("sizeBytes", space.sizeBytes());
    contents(node, snapshot.contents());
    node.put("freeBytes", snapshot.bytesOf(Snapshot.Part.FREE_PAGES))
        .put("overheadBytes", snapshot.bytesOf(Snapshot.Part.OVERHEAD))
        .put("afterDefragBytes", space.defragmentedBytes())
        .put("afterCompactAndDefragBytes", space.compactedBytes());
    JsonFields.array(
        node,
        "prefixes",
        snapshot.prefixes(),
        (one, prefix) -> contents(one.put("prefix", prefix.name().hidden()), prefix.contents()));
    JsonFields.array(
        node,
        "mostRewritten",
        snapshot.mostRewritten(),
        (one, key) -> key(one, key, "oldRevisions"));
    JsonFields.array(
        node, "mostWritten", snapshot.mostWritten(), (one, key) -> key(one, key, "version"));
    Snapshot.Leases leases = snapshot.leases();
    node.putObject("leases")
        .put("count", leases.count())
        .put("withoutKeys", leases.withoutKeys())
        .put("keys", leases.keys())
        .put("bytes", leases.bytes())
        .put("mostKeys", leases.mostKeys())
        .put("longestTtlSeconds", leases.longestTtlSeconds());
    JsonFields.array(
        node,
        "alarms",
        snapshot.alarms(),
        (one, alarm) -> one.put("memberId", alarm.memberId()).put("kind", alarm.kind()));
  }

  private static void contents(ObjectNode node, Snapshot.Contents contents) {
    node.put("keys", contents.keys())
        .put("liveBytes", contents.liveBytes())
        .put("oldRevisions", contents.oldRevisions())
        .put("historyBytes", contents.historyBytes());
  }

  private static void key(ObjectNode node, Snapshot.Key key, String count) {
    node.put("key", key.name().hidden())
        .put(count, key.count())
        .put("historyBytes", key.historyBytes());
  }
}
