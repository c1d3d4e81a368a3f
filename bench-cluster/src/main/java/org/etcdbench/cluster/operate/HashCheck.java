package org.etcdbench.cluster.operate;

import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.StatusResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.etcdbench.cluster.Answer;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.MemberLinks;
import org.etcdbench.cluster.grpc.StatusFields;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.result.member.MemberHash;
import org.etcdbench.core.time.Time;

/**
 * Compares the members' data hashes at the latest revision that all responding members have
 * reached. Hashing reads the whole database, so members are queried one at a time, leader last.
 */
record HashCheck(MemberLinks members, Time time) {
  /** A compaction between two members' responses forces a retry. */
  private static final int TRIES = 3;

  /** Longer than a compaction batch of 1,000 revisions takes, even on a busy disk. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Hashes that are unchanged after this many pauses show that no compaction is running. */
  private static final int STABLE_PAUSES = 2;

  private static final int MAX_PAUSES = 60;

  /** The revision value that selects a member's latest revision. */
  private static final long LATEST = 0;

  private record QueriedMember(MemberLink link, Answer<StatusResponse> status) {
    boolean leads() {
      return status instanceof Answer.Given<StatusResponse> given
          && given.value().getLeader() == given.value().getHeader().getMemberId();
    }

    boolean isLearner() {
      return status instanceof Answer.Given<StatusResponse> given
          && new StatusFields(given.value()).learner();
    }

    Optional<Long> revision() {
      return status instanceof Answer.Given<StatusResponse> given
          ? Optional.of(given.value().getHeader().getRevision())
          : Optional.empty();
    }
  }

  DataHashes run() throws InterruptedException {
    DataHashes hashes = compare();
    return withSkipped(hashes.verdict() == DataHashes.Verdict.DIFFERENT ? confirm(hashes) : hashes);
  }

  /** Hashing can delay writes, so a member that the user did not specify is not asked. */
  private DataHashes withSkipped(DataHashes hashes) throws InterruptedException {
    List<MemberHash> all = new ArrayList<>(hashes.members());
    Optional<List<MemberEntry>> skipped =
        MemberCoverage.of(members).map(MemberCoverage::withoutEndpoint);
    for (MemberEntry member : skipped.orElse(List.of())) {
      if (!member.learner()) {
        String url = member.clientUrls().isEmpty() ? member.name() : member.clientUrls().get(0);
        all.add(
            new MemberHash(
                url, null, null, "not checked: " + member.name() + " is not among the endpoints"));
      }
    }
    if (skipped.isEmpty() && hashes.verdict() == DataHashes.Verdict.EQUAL) {
      all.add(
          new MemberHash(
              "other members", null, null, "not checked: the member list is unavailable"));
    }
    return new DataHashes(hashes.revision(), all);
  }

  /**
   * Repeats the comparison until the hashes are stable. Members compact at their own pace, and etcd
   * excludes pending removals from the hash only if a live key exists. Without one, consistent
   * members differ until all have finished.
   */
  private DataHashes confirm(DataHashes different) throws InterruptedException {
    DataHashes last = different;
    int stable = 0;
    for (int i = 0; i < MAX_PAUSES && stable < STABLE_PAUSES; i++) {
      time.sleep(PAUSE);
      DataHashes next = again(last);
      if (next.verdict() != DataHashes.Verdict.DIFFERENT) {
        return next;
      }
      stable = next.equals(last) ? stable + 1 : 0;
      last = next;
    }
    return stable < STABLE_PAUSES ? unsettled(last) : last;
  }

  /** Compares again at the same revision, unless it has been compacted. */
  private DataHashes again(DataHashes before) throws InterruptedException {
    long revision = Objects.requireNonNull(before.revision());
    DataHashes same = hashes(statuses(), OptionalLong.of(revision), false);
    return same.verdict() == DataHashes.Verdict.UNKNOWN ? compare() : same;
  }

  private static DataHashes unsettled(DataHashes hashes) {
    String why =
        "the hashes are still changing, which is normal while members remove compacted history;"
            + " try again later";
    return new DataHashes(
        hashes.revision(),
        hashes.members().stream()
            .map(member -> new MemberHash(member.endpoint(), null, null, why))
            .toList());
  }

  private DataHashes compare() throws InterruptedException {
    List<QueriedMember> asked = statuses();
    DataHashes hashes = hashes(asked, reached(asked), false);
    for (int i = 1; i < TRIES && hashes.verdict() == DataHashes.Verdict.UNKNOWN; i++) {
      asked = statuses();
      if (!worthAnotherTry(hashes, reached(asked))) {
        return isCompacted(hashes) ? latest(asked).orElse(hashes) : hashes;
      }
      hashes = hashes(asked, reached(asked), false);
    }
    return hashes;
  }

  /**
   * A missing hash is worth a retry only if its revision was compacted and all members have since
   * reached a later one.
   */
  private static boolean worthAnotherTry(DataHashes hashes, OptionalLong reached) {
    Long before = hashes.revision();
    boolean later = before != null && reached.isPresent() && reached.getAsLong() > before;
    return without(hashes).isEmpty() || (later && isCompacted(hashes));
  }

  private static List<MemberHash> without(DataHashes hashes) {
    return hashes.members().stream().filter(member -> member.hash() == null).toList();
  }

  /**
   * Whether compaction explains every missing hash. etcd 3.4 also rejects the compaction revision
   * itself.
   */
  private static boolean isCompacted(DataHashes hashes) {
    return without(hashes).stream().allMatch(member -> Answer.ofCompacted(member.error()));
  }

  /**
   * Compares at the latest revision, which etcd 3.4 hashes even if compacted. Only a match is
   * conclusive, because a member that is still compacting may hold extra history.
   */
  private Optional<DataHashes> latest(List<QueriedMember> asked) throws InterruptedException {
    return Optional.of(hashes(asked, reached(asked), true))
        .filter(hashes -> hashes.verdict() == DataHashes.Verdict.EQUAL);
  }

  /** Omits learners, which reject hash requests. */
  private List<QueriedMember> statuses() throws InterruptedException {
    return members.all(MemberLink::status, QueriedMember::new).stream()
        .filter(Predicate.not(QueriedMember::isLearner))
        .toList();
  }

  private static OptionalLong reached(List<QueriedMember> asked) {
    return asked.stream()
        .flatMap(member -> member.revision().stream())
        .mapToLong(Long::longValue)
        .min();
  }

  private DataHashes hashes(List<QueriedMember> asked, OptionalLong reached, boolean latest)
      throws InterruptedException {
    List<QueriedMember> inTurn = new ArrayList<>(asked);
    inTurn.sort(Comparator.comparing(QueriedMember::leads));
    Map<MemberLink, MemberHash> hashes = new HashMap<>();
    for (QueriedMember member : inTurn) {
      hashes.put(member.link(), hash(member, reached, latest));
    }
    return new DataHashes(
        reached.isPresent() ? reached.getAsLong() : null,
        asked.stream().map(member -> Objects.requireNonNull(hashes.get(member.link()))).toList());
  }

  private static MemberHash hash(QueriedMember member, OptionalLong reached, boolean latest)
      throws InterruptedException {
    MemberLink link = member.link();
    if (member.revision().isEmpty() || reached.isEmpty()) {
      return new MemberHash(link.url(), null, null, member.status().reason());
    }
    Answer<HashKVResponse> answer =
        MemberLinks.await(link.hash(latest ? LATEST : reached.getAsLong()));
    if (!(answer instanceof Answer.Given<HashKVResponse> given)) {
      return new MemberHash(link.url(), null, null, answer.reason());
    }
    HashKVResponse response = given.value();
    long revision = response.getHeader().getRevision();
    if (latest && revision != reached.getAsLong()) {
      return new MemberHash(link.url(), null, null, "it has advanced to revision " + revision);
    }
    // etcd reports -1 if the history was never compacted
    Long compacted = response.getCompactRevision() < 0 ? null : response.getCompactRevision();
    return new MemberHash(link.url(), Integer.toUnsignedLong(response.getHash()), compacted, "");
  }
}
