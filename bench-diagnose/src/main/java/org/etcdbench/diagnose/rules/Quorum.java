package org.etcdbench.diagnose.rules;

import java.util.Comparator;
import java.util.Optional;

/**
 * How many voters are up at the end of the evidence. Those that are neither up nor down were not
 * checked.
 *
 * @param down the voters that failed a request, never started or have no leader
 * @param complete whether the cluster is known to have no other voters
 */
public record Quorum(int voters, int up, int down, boolean complete) {
  /** Of equally weak ones, the less certain comes first. */
  static final Comparator<Quorum> WEAKEST_FIRST =
      Comparator.comparingInt((Quorum one) -> one.up() - one.majority())
          .thenComparing(Quorum::complete);

  int majority() {
    return voters / 2 + 1;
  }

  /** Whether a write needs one of this many running voters. */
  boolean areTooFewWithout(int count) {
    return voters - down - count < majority();
  }

  /** Whether every voter is up. */
  public boolean isWhole() {
    return up == voters;
  }

  /** The further failures that the cluster survives; empty if the evidence leaves that open. */
  public Optional<Integer> furtherFailures() {
    return complete && (up + down == voters || atMost() <= 0)
        ? Optional.of(Math.max(0, atMost()))
        : Optional.empty();
  }

  private int atMost() {
    return voters - down - majority();
  }

  /** States the result for a cluster that has a leader. */
  public void report(Source source, Conclusions found) {
    int unchecked = voters - up - down;
    if (atMost() < 0) {
      found.missing(
          "how many failures the cluster survives; it has a leader, although " + failed(),
          "Repeat the check from a member's own host.");
      return;
    }
    found.quorum(this);
    if (down > 0) {
      found.explain(source.onCluster(Signal.VOTERS_DOWN, down, afterFailures(unchecked)));
    } else if (unchecked > 0) {
      found.missing(
          "how many failures the cluster survives, since the current state of %s of its %s voters is unknown"
              .formatted(unchecked, voters),
          "Add --cluster to etcdctl, or --cluster-members to diagnose.");
    } else if (complete) {
      found.fact(
          voters == 1
              ? "The cluster has 1 voter, so it survives no failure."
              : "All %s voters are up, and %s may fail."
                  .formatted(voters, atMost() == 0 ? "none" : atMost()));
    } else {
      found.fact("If these %s are all the voters, %s may fail.".formatted(voters, atMost()));
    }
  }

  private String failed() {
    return "%s of %s%s voters %s down"
        .formatted(down, voters, complete ? "" : " known", down == 1 ? "is" : "are");
  }

  private String afterFailures(int unchecked) {
    String further =
        atMost() == 0
            ? "but no further member may fail."
            : "and " + (unchecked > 0 ? "at most " : "") + atMost() + " more may fail.";
    return failed() + ". The cluster still has a quorum, " + further;
  }
}
