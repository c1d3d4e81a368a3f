package org.etcdbench.core.internal.diagnosis;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A fault with the evidence for it.
 *
 * @param code its name in JSON
 * @param rank its place among problems of the same severity
 * @param members the affected members, as the evidence names them
 * @param evidence sentences
 */
public record Problem(
    String code,
    Severity severity,
    Fault rank,
    String title,
    List<String> members,
    List<String> evidence,
    String advice) {
  private static final Comparator<Problem> WORST_FIRST =
      Comparator.comparing(Problem::severity).thenComparing(Problem::rank);

  public Problem as(Severity other) {
    return new Problem(code, other, rank, title, members, evidence, advice);
  }

  public Problem titled(String other) {
    return new Problem(code, severity, rank, other, members, evidence, advice);
  }

  /** Appends text to each sentence of the evidence. */
  Problem followedBy(String text) {
    return new Problem(
        code,
        severity,
        rank,
        title,
        members,
        evidence.stream().map(one -> one + text).toList(),
        advice);
  }

  /** Sorts problems, and merges those with the same code. Equal ranks keep their order. */
  public static List<Problem> ranked(List<Problem> problems) {
    Map<String, Problem> byCode = new LinkedHashMap<>();
    problems.stream()
        .sorted(WORST_FIRST)
        .forEach(one -> byCode.merge(one.code, one, Problem::plus));
    return List.copyOf(byCode.values());
  }

  /** A member that has only a note is not named as affected by a worse problem. */
  private Problem plus(Problem lesser) {
    boolean affected = lesser.severity != Severity.NOTE || severity == Severity.NOTE;
    return new Problem(
        code,
        severity,
        rank,
        title,
        affected ? union(members, lesser.members) : members,
        union(evidence, lesser.evidence),
        advice);
  }

  private static List<String> union(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
