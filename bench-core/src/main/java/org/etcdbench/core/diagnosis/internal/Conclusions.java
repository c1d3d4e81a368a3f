package org.etcdbench.core.diagnosis.internal;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The problems, passed checks and missing evidence of a diagnosis. */
public final class Conclusions {
  private final List<Problem> problems = new ArrayList<>();
  private final Set<String> facts = new LinkedHashSet<>();
  private final Set<Gap> gaps = new LinkedHashSet<>();

  /**
   * Missing evidence.
   *
   * @param what a phrase that names what was not checked
   * @param how a sentence or command that gets the evidence
   */
  public record Gap(String what, String how) {}

  public void add(Problem problem) {
    problems.add(problem);
  }

  /** Adds a sentence on something that was checked and is no problem. */
  public void fact(String sentence) {
    facts.add(sentence);
  }

  public void missing(String what, String how) {
    gaps.add(new Gap(what, how));
  }

  /** The problems, most serious first. */
  public List<Problem> problems() {
    return Ranking.of(problems);
  }

  public List<String> facts() {
    return List.copyOf(facts);
  }

  public List<Gap> gaps() {
    return List.copyOf(gaps);
  }
}
