package org.etcdbench.core.result;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult.ProfileSource;

/** Decides whether a result can be resumed with more runs. */
public final class ResumeLimits {

  private static final Pattern FORKS = Pattern.compile("(?m)^forks\\s*[:=]");

  private ResumeLimits() {}

  /** Why a result cannot be resumed, as part of a sentence; empty if it can. */
  public static Optional<String> obstacle(BenchResult result) {
    ProfileSource profile = result.profile();
    if (result.imported()) {
      return Optional.of("it was imported from another tool");
    }
    if (result.kind() != ResultKind.RUN) {
      return Optional.of("it is " + result.kind().noun());
    }
    if (profile.invocation() != null && profile.invocation().imitatesEtcdBenchmark()) {
      return Optional.of("it was measured by benchmark");
    }
    if (result.scenarios().stream()
        .flatMap(row -> row.runs().stream())
        .anyMatch(run -> run.byWorker().isPresent())) {
      return Optional.of("it was measured by several workers");
    }
    if (Stream.concat(Stream.of(profile.text()), profile.overrides().stream())
        .anyMatch(text -> FORKS.matcher(text).find())) {
      return Optional.of("it was measured with forks");
    }
    return result.variant().isPresent() || profile.pairSide().isPresent()
        ? Optional.of("its runs alternated with those of another etcd version or setting")
        : Optional.empty();
  }
}
