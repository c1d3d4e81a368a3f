package org.etcdbench.diagnose.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.jspecify.annotations.Nullable;

/** The problems, passed checks and missing evidence of a diagnosis. */
public final class Conclusions {
  /** The faults that a voter has if it counts as down. */
  private static final Set<Fault> OF_VOTERS =
      Set.of(
          Fault.CERTIFICATE_EXPIRED,
          Fault.NO_LEADER,
          Fault.MEMBER_DOWN,
          Fault.TLS_REJECTED,
          Fault.MEMBERSHIP);

  private final List<Problem> problems = new ArrayList<>();
  private final Set<String> facts = new LinkedHashSet<>();
  private final Set<Gap> gaps = new LinkedHashSet<>();
  private final List<Problem> earlier = new ArrayList<>();
  private final List<Problem> ended = new ArrayList<>();
  private final Set<String> unordered = new TreeSet<>();
  private @Nullable Evidence consequence;
  private @Nullable Quorum quorum;
  private @Nullable Long quotaBytes;
  private @Nullable UnreadMembers unread;
  private boolean sizesStated;

  /**
   * Missing evidence.
   *
   * @param what a phrase that names what was not checked
   * @param how a sentence or command that gets the evidence
   */
  public record Gap(String what, String how) {
    public static Gap of(LogAnalysis.NotChecked check) {
      return switch (check) {
        case ALARMS ->
            new Gap(
                "whether an alarm is active, which the log of etcd 3.6 or later cannot show",
                "Run: etcdctl alarm list");
        case QUOTA ->
            new Gap(
                "the quota, which a member logs only when it starts",
                "Add the log of its start, or pass a dump of /metrics to diagnose.");
      };
    }
  }

  public void add(Problem problem) {
    problems.add(problem);
  }

  /** Adds a problem whose title and evidence precede those of others of its fault and severity. */
  void addLeading(Problem problem) {
    problems.add(0, problem);
  }

  /**
   * Adds the conclusions about a separate cluster, except its quorum and quota.
   *
   * @param cluster its name; empty for evidence of no known cluster
   */
  public void include(Optional<String> cluster, Conclusions own) {
    own.problems().forEach(problem -> add(problem.in(cluster.stream().toList())));
    gaps.addAll(own.gaps());
    if (cluster.isPresent() && !own.facts.isEmpty()) {
      fact("Cluster of " + cluster.get() + ": " + String.join(" ", own.facts));
    }
  }

  /** Keeps the quorum that survives the fewest failures, if each cluster's is known. */
  public void weakestQuorum(List<Optional<Quorum>> each) {
    if (each.stream().allMatch(Optional::isPresent)) {
      each.stream().flatMap(Optional::stream).min(Quorum.WEAKEST_FIRST).ifPresent(this::quorum);
    }
  }

  /** Adds a problem of an earlier state. It becomes a note, unless it is also a current one. */
  public void earlier(Problem problem) {
    earlier.add(problem);
  }

  /** Like {@link #earlier}, for a problem whose evidence itself says that it has ended. */
  public void ended(Problem problem) {
    ended.add(problem);
  }

  /** Records that two states of this subject contradict each other, and nothing orders them. */
  public void unordered(String subject) {
    unordered.add(subject);
  }

  /** Adds what the failed voters mean for the cluster, to the problem that names them. */
  void explain(Evidence evidence) {
    consequence = evidence;
  }

  public void quorum(Quorum counted) {
    quorum = counted;
  }

  /** Empty if the evidence does not show the voters. */
  public Optional<Quorum> quorum() {
    return Optional.ofNullable(quorum);
  }

  void quota(long bytes) {
    quotaBytes = quotaBytes == null ? bytes : Math.min(quotaBytes, bytes);
  }

  /** The lowest quota that a member has stated. */
  public Optional<Long> quotaBytes() {
    return Optional.ofNullable(quotaBytes);
  }

  /** Adds a sentence on something that was checked and is no problem. */
  public void fact(String sentence) {
    facts.add(sentence);
  }

  /** Like {@link #fact}. The status and the metrics both have the sizes, and the first counts. */
  void sizes(String sentence) {
    if (!sizesStated) {
      fact(sentence);
    }
    sizesStated = true;
  }

  public void missing(String what, String how) {
    gaps.add(new Gap(what, how));
  }

  /** Withdraws a gap that other evidence has closed. */
  void supplied(String what) {
    gaps.removeIf(gap -> gap.what().equals(what));
  }

  public void unread(UnreadMembers members) {
    unread = members;
    gaps.add(members.gap());
  }

  /** Empty if every listed member was asked, or the evidence has separate clusters. */
  public Optional<UnreadMembers> unread() {
    return Optional.ofNullable(unread);
  }

  /** The problems, most serious first. */
  public List<Problem> problems() {
    List<Problem> all = new ArrayList<>(problems);
    Predicate<Problem> over = past -> problems.stream().noneMatch(now -> continues(now, past));
    ended.stream()
        .filter(over)
        .forEach(past -> all.add(Problem.of(Fault.RESOLVED, past.evidence())));
    Ranking.of(earlier.stream().filter(over).toList()).forEach(past -> all.add(summary(past)));
    List<Problem> ranked = new ArrayList<>(Ranking.of(all));
    for (int i = 0; consequence != null && i < ranked.size(); i++) {
      if (OF_VOTERS.contains(ranked.get(i).fault())) {
        ranked.set(i, ranked.get(i).beginningWith(consequence));
        break;
      }
    }
    return ranked;
  }

  /** The evidence of a problem is in the present tense, so only its title is kept. */
  private static Problem summary(Problem past) {
    String where = past.members().isEmpty() ? "" : " (" + Words.list(past.members()) + ")";
    String sentence = "Earlier: " + past.title() + where + ".";
    return Problem.of(Fault.RESOLVED, past.evidence()).withEach(one -> one.saying(sentence));
  }

  /** Different sources may have different names for a member. */
  private static boolean continues(Problem now, Problem past) {
    return now.fault() == past.fault()
        && (past.members().isEmpty()
            || !Collections.disjoint(now.members(), past.members())
            || now.evidence().get(0).source() != past.evidence().get(0).source());
  }

  public List<String> facts() {
    return List.copyOf(facts);
  }

  public List<Gap> gaps() {
    List<Gap> all = new ArrayList<>(gaps);
    if (!unordered.isEmpty()) {
      all.add(
          0,
          new Gap(
              "which of the outputs on "
                  + Words.list(unordered)
                  + " is the latest. Their order is unknown, so the worse state stands",
              "Repeat the commands, and pass only the new output."));
    }
    return all;
  }
}
