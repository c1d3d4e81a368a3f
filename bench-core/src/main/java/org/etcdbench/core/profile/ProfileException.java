package org.etcdbench.core.profile;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown for an invalid profile. Lists all problems, not only the first. */
public final class ProfileException extends Exception {
  private final transient List<Problem> problems;

  ProfileException(List<Problem> problems) {
    super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
    this.problems = List.copyOf(problems);
  }

  ProfileException(Problem problem) {
    this(List.of(problem));
  }

  /** Returns the file's problems by line and column, then those of the overrides. */
  public List<Problem> problems() {
    return problems;
  }
}
