package org.etcdbench.diagnose.log;

import com.google.common.collect.Maps;
import com.google.common.primitives.Longs;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogMessage;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.QuotaUse;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.log.LogClock.Place;
import org.etcdbench.diagnose.log.result.LogFault;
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

  private record Database(String member, Size size, QuotaUse use) {}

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
          .map(QuotaUse::quota)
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
    return databases().anyMatch(one -> one.use().needsQuota());
  }

  /** The databases that are near their quota. The summary describes the worst. */
  Optional<LogFault> fault() {
    List<Database> findings =
        databases()
            .filter(one -> one.use().isNearQuota())
            .sorted(
                Comparator.comparing((Database one) -> one.use().severity())
                    .thenComparingLong(one -> -one.size().dbBytes()))
            .toList();
    if (findings.isEmpty()) {
      return Optional.empty();
    }
    Database worst = findings.get(0);
    QuotaUse use = worst.use();
    Size size = worst.size();
    return Optional.of(
        new LogFault(
            Fault.NEAR_QUOTA.code(),
            use.title() + " (" + use.text() + ")",
            LogQuotes.excerpt(example(size.entry())),
            false,
            findings.stream()
                .map(
                    one ->
                        new LogFault.Member(
                            one.member(), 1, one.size().place().at(), one.size().place().at()))
                .toList(),
            false,
            use.severity() == Severity.CRITICAL,
            use.advice()));
  }

  private static String example(LogEntry entry) {
    return LogTexts.inFull(
        LogEntry.own(
            null,
            Maps.filterKeys(entry.fields(), name -> name.equals("msg") || name.endsWith("-bytes")),
            false));
  }

  private Stream<Database> databases() {
    return sizes.entrySet().stream().map(one -> database(one.getKey(), one.getValue()));
  }

  private Database database(String member, Size size) {
    return new Database(
        member, size, new QuotaUse(size.dbBytes(), size.inUseBytes(), quotaBytes(member)));
  }

  private @Nullable Long quotaBytes(String member) {
    Quota quota = quotas.get(member);
    return quota == null ? null : Long.valueOf(quota.bytes());
  }
}
