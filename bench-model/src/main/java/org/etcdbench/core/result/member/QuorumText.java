package org.etcdbench.core.result.member;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;

/**
 * Explains which members determine write latency, now or after a failure.
 *
 * @param latencyMs the mean latency of writes to the leader of this cluster
 */
public record QuorumText(Quorum quorum, SlowMembers slow, double latencyMs) {
  /** Slow members are named as a cause if they account for this share of the latency. */
  public static final double NOTABLE_SHARE = 0.3;

  /** A change is a risk if it raises the latency by this factor, and by more than the margin. */
  private static final double RISK_FACTOR = 1.5;

  private static final double RISK_MARGIN_MS = 2;

  /** Times within this factor are shown as their mean instead of a range. */
  private static final double SIMILARITY_FACTOR = 1.25;

  private static final double WHOLE_FROM_MS = 9.95;

  /** Whether the slow members delay writes now. */
  public boolean delaysWrites() {
    return slow.costMs(quorum) >= NOTABLE_SHARE * latencyMs;
  }

  /** Like {@link #reason}, with a better leader if the leader's disk is slow. */
  public Optional<String> cause() {
    String advice = hasSlowLeader() ? betterLeader().map(" "::concat).orElse("") : "";
    return reason().map(reason -> reason + advice);
  }

  /** Why writes wait for the slow members; empty if they do not. */
  public Optional<String> reason() {
    if (!delaysWrites()) {
      return Optional.empty();
    }
    if (hasSlowLeader()) {
      return Optional.of(
          "Every write waits for the disk of the leader, "
              + quorum.leader().name()
              + ". "
              + evidence());
    }
    return Optional.of(quorumShortage() + " " + evidence());
  }

  private boolean hasSlowLeader() {
    return slow.disks().contains(quorum.leader().name());
  }

  /** Says that the quorum needs more members than are fast. */
  public String quorumShortage() {
    long fast = quorum.inOrder().stream().filter(one -> !slow.includes(one)).count();
    String quality =
        slow.distant().isEmpty()
            ? (fast == 1 ? " has a fast disk" : " have fast disks")
            : (fast == 1 ? " is" : " are")
                + (slow.disks().isEmpty() ? " close together" : " both fast and close");
    return "Writes wait for a quorum of "
        + quorum.size()
        + (fast < quorum.size() ? ", but only " : ", and only ")
        + fast
        + (fast == 1 ? " member" : " members")
        + quality
        + ".";
  }

  /** Says that slow members delay their own clients, whichever members form the quorum. */
  public String ownClients() {
    List<String> sentences = new ArrayList<>();
    if (!slow.disks().isEmpty()) {
      sentences.add(
          "Every client of a slow member waits for its disk, so "
              + (slow.disks().size() == 1 ? "that member needs" : "each of these members needs")
              + " a faster one.");
    }
    if (!slow.distant().isEmpty()) {
      sentences.add("Every client of a distant member waits for its round trip.");
    }
    return String.join(" ", sentences);
  }

  /** Suggests a faster leader; empty if writes would wait for slow members under any leader. */
  private Optional<String> betterLeader() {
    return quorum.followers().stream()
        .filter(one -> !slow.includes(one))
        .min(Comparator.comparingDouble(one -> quorum.ledBy(one).commitMs()))
        .filter(best -> latencyWith(quorum.ledBy(best)) <= (1 - NOTABLE_SHARE) * latencyMs)
        .map(
            best ->
                "Move the leadership to "
                    + best.name()
                    + " with etcdctl move-leader, and writes to the leader will take about "
                    + ms(latencyWith(quorum.ledBy(best)))
                    + ".");
  }

  /** The slow members with their times, as sentences. Member names keep their case. */
  public String evidence() {
    return clauses().stream()
        .map(clause -> clause.replaceFirst("^the ", "The ") + ".")
        .collect(Collectors.joining(" "));
  }

  /** Describes the slow members and their times, as clauses. */
  public List<String> clauses() {
    List<String> clauses = new ArrayList<>();
    List<MemberTiming> disks = named(slow.disks());
    if (!disks.isEmpty()) {
      clauses.add(
          names(disks)
              + (disks.size() == 1 ? " takes " : " take ")
              + range(disks, MemberTiming::syncMs)
              + " to sync, against "
              + ms(slow.fastSyncMs(quorum)));
    }
    List<MemberTiming> distant =
        named(slow.distant()).stream().filter(one -> !one.equals(quorum.leader())).toList();
    if (!distant.isEmpty()) {
      clauses.add(
          "the round trip from the leader to "
              + names(distant)
              + " takes "
              + range(distant, MemberTiming::roundTripMs)
              + ", against "
              + ms(slow.nearRoundTripMs(quorum)));
    }
    return clauses;
  }

  /** What the latency would be after a failure or an election; empty if it would hardly change. */
  public Optional<String> risk() {
    List<String> cases =
        Stream.of(afterFailures(), afterElection()).flatMap(Optional::stream).toList();
    return cases.isEmpty()
        ? Optional.empty()
        : Optional.of("Writes to the leader would take " + String.join(", and ", cases) + ".");
  }

  private Optional<String> afterFailures() {
    int tolerated = quorum.followers().size() + 1 - quorum.size();
    return IntStream.rangeClosed(1, slow.isEmpty() ? 0 : tolerated)
        .filter(count -> isWorse(quorum.afterFailures(count)))
        .mapToObj(
            count ->
                "about "
                    + ms(latencyWith(quorum.afterFailures(count)))
                    + " if "
                    + (count == 1 ? "a fast member fails" : count + " fast members fail"))
        .findFirst();
  }

  private Optional<String> afterElection() {
    List<MemberTiming> worse =
        quorum.followers().stream()
            .filter(slow::includes)
            .filter(one -> isWorse(quorum.ledBy(one)))
            .toList();
    OptionalDouble worstMs =
        worse.stream().mapToDouble(one -> latencyWith(quorum.ledBy(one))).max();
    return worstMs.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "about "
                + ms(worstMs.getAsDouble())
                + " if "
                + (worse.size() == 1 ? worse.get(0).name() : "a slow member")
                + " becomes the leader");
  }

  private boolean isWorse(Quorum other) {
    return latencyWith(other) > Math.max(RISK_FACTOR * latencyMs, latencyMs + RISK_MARGIN_MS);
  }

  private double latencyWith(Quorum other) {
    return latencyMs + other.commitMs() - quorum.commitMs();
  }

  private List<MemberTiming> named(Set<String> names) {
    return quorum.inOrder().stream()
        .filter(one -> names.contains(one.name()))
        .sorted(Comparator.comparing(MemberTiming::name))
        .toList();
  }

  private static String names(List<MemberTiming> members) {
    return Words.list(members.stream().map(MemberTiming::name).toList());
  }

  private static String range(List<MemberTiming> members, ToDoubleFunction<MemberTiming> value) {
    DoubleSummaryStatistics all = members.stream().mapToDouble(value).summaryStatistics();
    return all.getMax() <= SIMILARITY_FACTOR * all.getMin()
        ? ms(all.getAverage())
        : number(all.getMin()) + " to " + ms(all.getMax());
  }

  /** Formats a time with the precision of this model. */
  public static String ms(double ms) {
    return number(ms) + " ms";
  }

  /** Like {@link #ms}, without the unit. */
  public static String number(double ms) {
    return Units.fixed(ms, ms < WHOLE_FROM_MS ? 1 : 0);
  }
}
