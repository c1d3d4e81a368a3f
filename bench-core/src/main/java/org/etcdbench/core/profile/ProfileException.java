package org.etcdbench.core.profile;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown for an invalid profile. Lists all problems, not only the first. */
public final class ProfileException extends Exception {

  ProfileException(List<Problem> problems) {
    super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
  }

  ProfileException(Problem problem) {
    this(List.of(problem));
  }
}
