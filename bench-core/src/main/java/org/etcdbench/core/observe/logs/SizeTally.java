package org.etcdbench.core.observe.logs;

import com.google.common.collect.Maps;
import com.google.common.primitives.Longs;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.diagnosis.internal.MemberState;
import org.etcdbench.core.diagnosis.internal.Problem;
import org.etcdbench.core.diagnosis.internal.Severity;
import org.etcdbench.core.diagnosis.internal.Source;
import org.etcdbench.core.diagnosis.internal.SpaceRules;
import org.etcdbench.core.observe.logs.LogClock.Place;
import org.etcdbench.core.result.log.LogFault;
import org.jspecify.annotations.Nullable;

/** Keeps the latest database size and quota that each member logged, and compares them. */
final class SizeTally {
  /** The fields that JSON logs have after a compaction or defragmentation, and at a start. */
  private static final List<Fields> SIZES =
      List.of(
          new Fields("current-db-size-bytes", "current-db-size-in-use-bytes"),
          new Fields("backend-size-bytes", "backend-size-in-use-bytes"));

  private record Fields(String total, String inUse) {}

  private record Size(long dbBytes, @Nullable Long inUseBytes, LogEntry entry, Place place) {}

  private record Quota(long bytes, Place place) {}

  /** A member whose database is near its quota. */
  private record Finding(String member, Size size, Problem problem) {}

  private final Map<String, Size> sizes = new LinkedHashMap<>();
  private final Map<String, Quota> quotas = new HashMap<>();

  void take(String member, LogEntry entry, Place place) {
    for (Fields fields : SIZES) {
      Long dbBytes = entry.number(fields.total(), "");
      if (dbBytes != null) {
        Size size = new Size(dbBytes, entry.number(fields.inUse(), ""), entry, place);
        sizes.merge(member, size, (known, next) -> known.place().isAfter(place) ? known : next);
      }
    }
    if (LogMessage.QUOTA_SET.begins(entry.message())) {
      Optional.ofNullable(
              Longs.tryParse(
                  entry
                      .fields()
                      .getOrDefault("quota-size-bytes", entry.text("quota-backend-bytes"))))
          .map(MemberState::quota)
          .ifPresent(
              bytes ->
                  quotas.merge(
                      member,
                      new Quota(bytes, place),
                      (known, next) -> known.place().isAfter(place) ? known : next));
    }
  }

  /**
   * Whether a database is large enough for its quota to matter, and the log does not state that.
   */
  boolean lacksQuota() {
    return sizes.entrySet().stream()
        .anyMatch(
            one ->
                !quotas.containsKey(one.getKey())
                    && SpaceRules.needsQuota(one.getValue().dbBytes()));
  }

  /** The databases that are near their quota. The summary describes the worst. */
  Optional<LogFault> fault() {
    List<Finding> findings =
        sizes.entrySet().stream()
            .flatMap(one -> judge(one.getKey(), one.getValue()).stream())
            .sorted(
                Comparator.comparing((Finding one) -> one.problem().severity())
                    .thenComparingLong(one -> -one.size().dbBytes()))
            .toList();
    if (findings.isEmpty()) {
      return Optional.empty();
    }
    Finding worst = findings.get(0);
    Problem problem = worst.problem();
    Size size = worst.size();
    return Optional.of(
        new LogFault(
            problem.code(),
            problem.title()
                + " ("
                + SpaceRules.usage(size.dbBytes(), quotaBytes(worst.member()))
                + ")",
            LogTexts.excerpt(example(size.entry())),
            false,
            findings.stream()
                .map(
                    one ->
                        new LogFault.Member(
                            one.member(), 1, one.size().place().at(), one.size().place().at()))
                .toList(),
            false,
            problem.severity() == Severity.CRITICAL,
            problem.advice()));
  }

  private static String example(LogEntry entry) {
    return LogTexts.inFull(
        LogEntry.own(
            null,
            Maps.filterKeys(entry.fields(), name -> name.equals("msg") || name.endsWith("-bytes")),
            false));
  }

  private Optional<Finding> judge(String member, Size size) {
    return SpaceRules.nearQuota(
            Source.LOG, member, size.dbBytes(), size.inUseBytes(), quotaBytes(member))
        .map(problem -> new Finding(member, size, problem));
  }

  private @Nullable Long quotaBytes(String member) {
    Quota quota = quotas.get(member);
    return quota == null ? null : Long.valueOf(quota.bytes());
  }
}
