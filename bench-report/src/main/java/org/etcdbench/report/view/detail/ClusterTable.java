package org.etcdbench.report.view.detail;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ClusterChange;
import org.etcdbench.core.result.ClusterChange.MemberChange;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;

/** Tabulates each row's database state, as the maximum across members and runs. */
final class ClusterTable {
  private ClusterTable() {}

  static Block of(ReportContext context) {
    return new RowTable(context)
        .texts(Head.figures("size before"), bytes(RunResult::before, MemberStatus::dbSizeBytes))
        .texts(Head.figures("size after"), bytes(RunResult::after, MemberStatus::dbSizeBytes))
        .texts(Head.figures("in use"), bytes(RunResult::after, MemberStatus::dbSizeInUseBytes))
        .texts(
            Head.figures("reclaimable", "space that defragmentation would free"),
            bytes(RunResult::after, MemberStatus::freeBytes))
        .texts(
            Head.figures("new revisions", "revisions created in one run"),
            row ->
                max(
                    changes(row)
                        .flatMap(change -> Optional.ofNullable(change.revisions()).stream())))
        .texts(
            Head.figures("apply lag", "entries that a member had not applied when the run ended"),
            row ->
                max(
                    changes(row)
                        .flatMap(change -> change.members().stream())
                        .map(MemberChange::lag)))
        .cells(Head.text("member hashes"), ClusterTable::data)
        .build("Member databases", "Each value is the maximum across members and runs.");
  }

  private static Stream<ClusterChange> changes(Row row) {
    return row.result().runs().stream().flatMap(run -> run.clusterChange().stream());
  }

  private static String max(Stream<Long> numbers) {
    return numbers.max(Long::compare).map(max -> Long.toString(max)).orElse("");
  }

  /** The largest size; empty unless a member responded both before and after a run. */
  private static Function<Row, String> bytes(
      Function<RunResult, ClusterSnapshot> when, ToLongFunction<MemberStatus> of) {
    return row ->
        row.result().runs().stream()
            .filter(run -> run.clusterChange().isPresent())
            .flatMap(run -> when.apply(run).answered().stream())
            .mapToLong(of)
            .boxed()
            .max(Long::compare)
            .map(max -> Units.bytes(max))
            .orElse("");
  }

  /** The result of comparing the members' data hashes. */
  private static Cell data(Row row) {
    Set<DataHashes.Verdict> verdicts =
        row.result().runs().stream()
            .flatMap(run -> verdict(run.after()).stream())
            .collect(Collectors.toCollection(() -> EnumSet.noneOf(DataHashes.Verdict.class)));
    String text =
        verdicts.stream()
            .map(verdict -> verdict.name().toLowerCase(Locale.ROOT))
            .collect(Collectors.joining(", "));
    boolean equal = verdicts.equals(EnumSet.of(DataHashes.Verdict.EQUAL));
    boolean differs = verdicts.contains(DataHashes.Verdict.DIFFERENT);
    return new Cell(text, "", differs ? Tone.BAD : equal ? Tone.GOOD : Tone.NEUTRAL);
  }

  /** A stored result may hold hashes of only the members that had an endpoint. */
  private static Optional<DataHashes.Verdict> verdict(ClusterSnapshot snapshot) {
    long voters =
        snapshot.listed().orElse(List.of()).stream()
            .filter(one -> one.started() && !one.learner())
            .count();
    return snapshot
        .data()
        .map(
            hashes ->
                hashes.verdict() == DataHashes.Verdict.EQUAL && hashes.members().size() < voters
                    ? DataHashes.Verdict.UNKNOWN
                    : hashes.verdict());
  }
}
