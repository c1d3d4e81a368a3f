package org.etcdbench.core.verdict.cause;

import java.util.OptionalDouble;
import org.etcdbench.core.result.EtcdMetric;

/**
 * Tells from a member's counters whether a slow watcher delayed its writes. The gauge of slow
 * watchers is not enough: it also counts a client that has stopped reading, which costs nothing.
 *
 * <p>etcd serves a backlog in passes. Each blocks the write that is being applied, and delivers
 * 1,000 revisions. A slow backend commit blocks a write too, so commits must not explain the waits.
 *
 * @param blocked the applies that took longer than a {@link Threshold}
 * @param slowCommits the backend commits that were slow enough to cause that
 * @param commits all backend commits, of which there are at most about ten for each second of
 *     writes
 * @param events the watch events that were sent
 */
public record WatcherDelays(double blocked, double slowCommits, double commits, double events) {

  public static final double MIN_BLOCKED_PER_COMMIT = 0.1;
  public static final double MIN_BLOCKED_PER_SLOW_COMMIT = 2;

  /** Half of what a pass delivers, because a period may begin before the watch. */
  public static final double MIN_EVENTS_PER_PASS = 500;

  private static final int MIN_BLOCKED = 3;

  /**
   * A bound of etcd's histogram of applies, with the next lower one of its histogram of commits.
   */
  public enum Threshold {
    /** Finds a large backlog even on a slow disk. */
    LONG(100, 0.1024, 0.064),
    /** A pass over about 15,000 revisions takes this long. */
    SHORT(25, 0.0256, 0.016);

    private final int ms;
    private final double applySeconds;
    private final double commitSeconds;

    Threshold(int ms, double applySeconds, double commitSeconds) {
      this.ms = ms;
      this.applySeconds = applySeconds;
      this.commitSeconds = commitSeconds;
    }

    /** The bound of applies, rounded down for messages. */
    public int ms() {
      return ms;
    }

    public double applySeconds() {
      return applySeconds;
    }

    public double commitSeconds() {
      return commitSeconds;
    }
  }

  /** One member's counts over a period. */
  public interface Counts {
    /** A counter's increase; 0 if it is unknown. */
    double increase(EtcdMetric counter);

    /** A histogram's observations; 0 if they are unknown. */
    double observations(EtcdMetric histogram);

    /** A histogram's observations that exceed one of its bounds; empty if they are unknown. */
    OptionalDouble above(EtcdMetric histogram, double boundSeconds);
  }

  /** Commits of unknown duration count as slow, so that a gap is no evidence of a watcher. */
  public static WatcherDelays of(Counts counts, Threshold threshold) {
    double commits = counts.observations(EtcdMetric.BACKEND_COMMIT);
    // stands in for the histogram of applies before etcd 3.5, although it also counts reads
    double slowApplies = threshold == Threshold.LONG ? counts.increase(EtcdMetric.SLOW_APPLIES) : 0;
    return new WatcherDelays(
        counts.above(EtcdMetric.APPLY, threshold.applySeconds()).orElse(slowApplies),
        counts.above(EtcdMetric.BACKEND_COMMIT, threshold.commitSeconds()).orElse(commits),
        commits,
        counts.increase(EtcdMetric.EVENTS));
  }

  /** Whether writes waited as they do for a watcher, if only in a small part of the period. */
  public boolean occurred() {
    // many reads can wait for one pass, but hardly a pass goes without a commit
    return blocked >= MIN_BLOCKED
        && blocked > MIN_BLOCKED_PER_SLOW_COMMIT * slowCommits
        && commits > 0
        && events >= MIN_EVENTS_PER_PASS * Math.min(blocked, commits);
  }

  /** Whether they did so for much of the period. */
  public boolean frequent() {
    return occurred() && blocked >= MIN_BLOCKED_PER_COMMIT * commits;
  }
}
