package org.etcdbench.core.result.member;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.etcdbench.core.util.Median;

/**
 * The voters of a cluster, and a model of how long a write to its leader waits for disks and the
 * network. The leader syncs its WAL while the followers receive and sync theirs. The write is
 * committed when the leader has synced and a majority has acknowledged it.
 *
 * @param followers the other voters that are running
 * @param voters the cluster's size, which also counts members that are down
 * @param traffic the other writes, whose syncs a write may have to wait for
 */
public record Quorum(
    MemberTiming leader, List<MemberTiming> followers, int voters, Traffic traffic) {
  /** The default of etcd's {@code --backend-batch-interval}. */
  private static final double BATCH_INTERVAL_MS = 100;

  private static final int INTEGRATION_STEPS = 400;

  /**
   * Writes that can be in progress when another arrives.
   *
   * @param randomPerSec rate of writes from independent clients
   * @param evenPerSec rate of evenly spaced writes, which overlap only if a sync outlasts the
   *     interval
   */
  public record Traffic(double randomPerSec, double evenPerSec) {
    /** One client that waits for each response. */
    public static final Traffic NONE = new Traffic(0, 0);

    /** The probability that a member is in the middle of a sync. */
    double busy(MemberTiming member) {
      double seconds = member.syncMs() / MS_PER_S;
      return evenPerSec * seconds > 1 ? 1 : Math.min(1, randomPerSec * seconds);
    }
  }

  public Quorum {
    followers = List.copyOf(followers);
    if (followers.size() < voters / 2) {
      throw new IllegalArgumentException(
          "a quorum of " + voters + " voters needs more than " + followers.size() + " followers");
    }
  }

  /** Creates a quorum with all voters running. */
  public Quorum(MemberTiming leader, List<MemberTiming> followers, Traffic traffic) {
    this(leader, followers, followers.size() + 1, traffic);
  }

  /** How many members must have a write, including the leader. */
  public int size() {
    return voters / 2 + 1;
  }

  /** The leader, and then the followers in the order in which they acknowledge. */
  public List<MemberTiming> inOrder() {
    return Stream.concat(
            Stream.of(leader),
            followers.stream().sorted(Comparator.comparingDouble(MemberTiming::acknowledgementMs)))
        .toList();
  }

  /** The mean time from the leader's receipt of a write until it can apply it. */
  public double commitMs() {
    // raft's loop neither sends a proposal nor hands over a commit while it syncs
    double leaderBusyMs = traffic.busy(leader) * leader.syncMs() / 2;
    double followersMs = followersMs();
    double syncedMs = followersMs > leader.syncMs() ? followersMs + leaderBusyMs : leader.syncMs();
    return leaderBusyMs + syncedMs + blockedMs();
  }

  /** The part of {@link #commitMs} in which a write waits for the leader's database commit. */
  public double blockedMs() {
    double commitMs = leader.backendCommitMs();
    return commitMs * commitMs / (2 * (commitMs + BATCH_INTERVAL_MS));
  }

  /** The expected time of the acknowledgement that completes the quorum. */
  private double followersMs() {
    int needed = size() - 1;
    if (needed == 0) {
      return 0;
    }
    // a busy follower first finishes its current sync, so it takes up to one sync longer
    double earliestMs = inOrder().get(needed).acknowledgementMs();
    if (followers.stream().allMatch(one -> traffic.busy(one) == 0)) {
      return earliestMs;
    }
    double latestMs =
        followers.stream()
            .mapToDouble(one -> one.acknowledgementMs() + one.syncMs())
            .sorted()
            .toArray()[needed - 1];
    double stepMs = (latestMs - earliestMs) / INTEGRATION_STEPS;
    double expectedMs = earliestMs;
    for (int i = 0; i < INTEGRATION_STEPS; i++) {
      expectedMs += stepMs * fewerThan(needed, earliestMs + (i + 0.5) * stepMs);
    }
    return expectedMs;
  }

  /** The probability that fewer than this many followers have acknowledged by then. */
  private double fewerThan(int count, double ms) {
    double[] exactly = new double[count];
    exactly[0] = 1;
    for (MemberTiming follower : followers) {
      double spareMs = ms - follower.acknowledgementMs();
      double done =
          spareMs < 0
              ? 0
              : spareMs >= follower.syncMs()
                  ? 1
                  : 1 - traffic.busy(follower) * (1 - spareMs / follower.syncMs());
      for (int k = count - 1; k >= 0; k--) {
        exactly[k] = exactly[k] * (1 - done) + (k == 0 ? 0 : exactly[k - 1] * done);
      }
    }
    // a prediction gets here millions of times, and a stream would take most of that time
    double sum = 0;
    for (double probability : exactly) {
      sum += probability;
    }
    return sum;
  }

  /** A member with the median disk of all members and the median distance of the followers. */
  public MemberTiming typical() {
    return new MemberTiming(
        "",
        median(inOrder(), MemberTiming::syncMs),
        median(followers, MemberTiming::roundTripMs),
        median(inOrder(), MemberTiming::backendCommitMs));
  }

  /** The median; 0 without members. */
  static double median(List<MemberTiming> members, ToDoubleFunction<MemberTiming> value) {
    return members.isEmpty() ? 0 : Median.of(members.stream().mapToDouble(value).toArray());
  }

  /** The cluster after these members have joined. */
  public Quorum plus(List<MemberTiming> joining) {
    return new Quorum(
        leader,
        Stream.concat(followers.stream(), joining.stream()).toList(),
        voters + joining.size(),
        traffic);
  }

  /** The cluster after these followers have been removed from it. */
  public Quorum without(Set<String> names) {
    return new Quorum(
        leader, followers.stream().filter(one -> !names.contains(one.name())).toList(), traffic);
  }

  /** The cluster with each member changed. The leader stays at no distance from itself. */
  public Quorum map(UnaryOperator<MemberTiming> change) {
    return new Quorum(
        change.apply(leader).withRoundTrip(0),
        followers.stream().map(change).toList(),
        voters,
        traffic);
  }

  /** Returns a copy with different traffic. */
  public Quorum under(Traffic other) {
    return new Quorum(leader, followers, voters, other);
  }

  /** The cluster after its fastest followers have failed; at most as many as it tolerates. */
  Quorum afterFailures(int count) {
    return new Quorum(leader, inOrder().subList(1 + count, followers.size() + 1), voters, traffic);
  }

  /**
   * The cluster with another leader. Distances between followers are not measured, so each pair is
   * assumed to be as far apart as the further of the two is from the current leader.
   */
  public Quorum ledBy(MemberTiming successor) {
    return new Quorum(
        successor.withRoundTrip(0),
        inOrder().stream()
            .filter(one -> !one.name().equals(successor.name()))
            .map(one -> one.withRoundTrip(Math.max(one.roundTripMs(), successor.roundTripMs())))
            .toList(),
        voters,
        traffic);
  }
}
