package org.etcdbench.diagnose.rules;

import com.google.common.collect.Comparators;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;

/**
 * A fault with the evidence for it.
 *
 * @param rank the fault whose place it takes among problems of the same severity
 * @param members the affected members, as the evidence names them
 * @param clusters the affected clusters, if the evidence has several and shows which
 */
public record Problem(
    Fault fault,
    Severity severity,
    Fault rank,
    String title,
    List<String> members,
    List<String> clusters,
    List<Evidence> evidence,
    String advice) {
  /** A problem with the usual severity, rank, title and advice of its fault. */
  public static Problem of(Fault fault, List<Evidence> evidence) {
    List<String> members =
        evidence.stream().map(Evidence::member).filter(Objects::nonNull).distinct().toList();
    return new Problem(
        fault,
        fault.severity(),
        fault,
        fault.title(),
        members,
        List.of(),
        evidence,
        fault.advice(members));
  }

  public static Problem of(Fault fault, Evidence evidence) {
    return of(fault, List.of(evidence));
  }

  /** The name used in JSON. */
  public String code() {
    return fault.code();
  }

  /** The title, with the clusters that have the problem. */
  public String titleWithClusters() {
    String noun = clusters.size() == 1 ? "cluster" : "clusters";
    return clusters.isEmpty() ? title : title + ", in the " + noun + " of " + Words.list(clusters);
  }

  /** The evidence for people. One sentence may cover several members. */
  public List<String> sentences() {
    return evidence.stream()
        .filter(one -> !repeatsStatus(one))
        .map(Evidence::sentence)
        .distinct()
        .toList();
  }

  /** Metrics repeat some figures of a member's status, such as the size of its database. */
  private boolean repeatsStatus(Evidence one) {
    return one.source() == Source.METRICS
        && one.member() != null
        && evidence.stream()
            .anyMatch(
                other ->
                    other.source() == Source.STATUS
                        && other.signal() == one.signal()
                        && Objects.equals(other.member(), one.member()));
  }

  public Problem as(Severity other) {
    return new Problem(fault, other, rank, title, members, clusters, evidence, advice);
  }

  public Problem titled(String other) {
    return new Problem(fault, severity, rank, other, members, clusters, evidence, advice);
  }

  public Problem advising(String other) {
    return new Problem(fault, severity, rank, title, members, clusters, evidence, other);
  }

  /**
   * The same problem after the cluster has recovered from it. It is no longer critical, and nothing
   * needs to be repaired.
   *
   * @param recovery a sentence on what shows that
   */
  public Problem over(String recovery) {
    String next =
        switch (fault) {
          case CORRUPTION, DAMAGED_DATA -> Fault.KEEP_AND_COMPARE;
          // their advice prevents the next time
          case OUT_OF_MEMORY, OUT_OF_FILES, DISK_ERROR -> advice;
          default -> "Find and correct its cause, so that it does not return.";
        };
    return withEach(one -> one.followedBy(" " + recovery))
        .as(Comparators.max(severity, Severity.WARNING))
        .advising(next);
  }

  public Problem in(List<String> others) {
    return new Problem(fault, severity, rank, title, members, others, evidence, advice);
  }

  public Problem rankedAs(Fault other) {
    return new Problem(fault, severity, other, title, members, clusters, evidence, advice);
  }

  Problem beginningWith(Evidence first) {
    List<Evidence> all = Stream.concat(Stream.of(first), evidence.stream()).toList();
    return new Problem(fault, severity, rank, title, members, clusters, all, advice);
  }

  Problem withEach(UnaryOperator<Evidence> change) {
    return new Problem(
        fault,
        severity,
        rank,
        title,
        members,
        clusters,
        evidence.stream().map(change).toList(),
        advice);
  }
}
