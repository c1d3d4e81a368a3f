package org.etcdbench.core.observe;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.util.Units;

/** Detects alarms and nearly exhausted quotas from member statuses. */
final class SpaceWatch {
  private final Map<String, SizeLimit> limits;

  SpaceWatch(Map<String, SizeLimit> limits) {
    this.limits = Map.copyOf(limits);
  }

  /** Returns the first alarm or quota problem, if any. */
  Optional<Trouble> poll(List<MemberStatus> statuses, Instant now) {
    for (MemberStatus status : statuses) {
      Optional<Trouble> trouble = alarm(status, now).or(() -> nearQuota(status, now));
      if (trouble.isPresent()) {
        return trouble;
      }
    }
    return Optional.empty();
  }

  private static Optional<Trouble> alarm(MemberStatus status, Instant now) {
    if (!status.answered()) {
      return Optional.empty();
    }
    return status.errors().stream()
        .flatMap(error -> AlarmText.parse(error).stream())
        .findFirst()
        .map(alarm -> trouble(alarm, status, now));
  }

  private static Trouble trouble(ActiveAlarm alarm, MemberStatus status, Instant now) {
    return new Trouble(
        alarm.noSpace() ? Trouble.Kind.NO_SPACE : Trouble.Kind.ALARM,
        String.format(
            Locale.ROOT,
            "alarm %s on member %s was detected at %s; it was reported by %s, whose database size is %s",
            alarm.kind(),
            alarm.memberId(),
            now,
            status.name(),
            Units.bytes(status.dbSizeBytes())));
  }

  private Optional<Trouble> nearQuota(MemberStatus status, Instant now) {
    return room(status, 0, now)
        .filter(Room::reachedLimit)
        .map(room -> new Trouble(Trouble.Kind.QUOTA_NEAR, room.describe()));
  }

  private Optional<Room> room(MemberStatus status, long askedNs, Instant askedAt) {
    SizeLimit limit = limits.get(status.name());
    return limit == null || !status.answered()
        ? Optional.empty()
        : Optional.of(new Room(status.name(), status.dbSizeBytes(), limit, askedNs, askedAt));
  }

  /** The smallest database headroom of any member; empty if unknown. */
  Optional<Room> minHeadroom(List<MemberStatus> statuses, long askedNs, Instant askedAt) {
    return statuses.stream()
        .flatMap(status -> room(status, askedNs, askedAt).stream())
        .min(Comparator.comparingLong(Room::freeBytes));
  }
}
