package org.etcdbench.core.profile;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Thrown for an invalid profile. Lists all problems, not only the first. */
public final class ProfileException extends IllegalArgumentException {
  private final transient List<Problem> problems;

  ProfileException(List<Problem> problems) {
    super(lines(problems, Problem::toString));
    this.problems = problems;
  }

  ProfileException(SourceLocation place, String what) {
    this(List.of(new Problem(place, what)));
  }

  /** The message, with each problem in the caller's words. */
  public String message(Function<Problem, String> wording) {
    return lines(problems, wording);
  }

  private static String lines(List<Problem> problems, Function<Problem, String> wording) {
    return problems.stream().map(wording).collect(Collectors.joining("\n"));
  }
}
