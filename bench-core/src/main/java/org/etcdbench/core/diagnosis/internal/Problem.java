package org.etcdbench.core.diagnosis.internal;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * A fault with the evidence for it.
 *
 * @param rank the fault whose place it takes among problems of the same severity
 * @param members the affected members, as the evidence names them
 */
public record Problem(
    Fault fault,
    Severity severity,
    Fault rank,
    String title,
    List<String> members,
    List<Evidence> evidence,
    String advice) {
  /** A problem with the usual severity, rank, title and advice of its fault. */
  public static Problem of(Fault fault, List<Evidence> evidence) {
    List<String> members =
        evidence.stream().map(Evidence::member).filter(Objects::nonNull).distinct().toList();
    return new Problem(
        fault, fault.severity(), fault, fault.title(), members, evidence, fault.advice());
  }

  /** The name used in JSON. */
  public String code() {
    return fault.code();
  }

  /** The evidence for people. One sentence may cover several members. */
  public List<String> sentences() {
    return evidence.stream().map(Evidence::sentence).distinct().toList();
  }

  public Problem as(Severity other) {
    return new Problem(fault, other, rank, title, members, evidence, advice);
  }

  public Problem titled(String other) {
    return new Problem(fault, severity, rank, other, members, evidence, advice);
  }

  public Problem advising(String other) {
    return new Problem(fault, severity, rank, title, members, evidence, other);
  }

  Problem rankedAs(Fault other) {
    return new Problem(fault, severity, other, title, members, evidence, advice);
  }

  Problem withEach(UnaryOperator<Evidence> change) {
    return new Problem(
        fault, severity, rank, title, members, evidence.stream().map(change).toList(), advice);
  }
}
