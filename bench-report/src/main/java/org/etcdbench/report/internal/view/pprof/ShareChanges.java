package org.etcdbench.report.internal.view.pprof;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the functions whose share differs between two profiles by more than noise. */
final class ShareChanges {

  private static final int MAX_FUNCTIONS = 5;
  private static final double MIN_CHANGE = 0.01;

  /** Two-sided, for a false alarm rate of 1% among 300 functions. */
  private static final double CRITICAL_Z = 4.15;

  /** The standard deviation of a share's log odds between starts, in addition to sampling error. */
  private static final double START_NOISE = 0.15;

  private ShareChanges() {}

  /** One test in both results. */
  record Pair(Shares before, Shares after) {

    static Pair merge(List<Pair> tests) {
      return new Pair(
          Shares.of(tests.stream().flatMap(test -> test.before.stacks().stream()).toList()),
          Shares.of(tests.stream().flatMap(test -> test.after.stacks().stream()).toList()));
    }

    double change(String function) {
      return after.share(function) - before.share(function);
    }

    Pair without(String function) {
      return new Pair(before.without(function), after.without(function));
    }
  }

  /**
   * Returns the clearest changes first. The call stacks of each function that is found are removed
   * before the next search. Otherwise one hot spot would also list its callers, its callees, and
   * every function whose share it displaced.
   */
  static List<String> find(List<Pair> tests) {
    Pair all = Pair.merge(tests);
    List<String> candidates =
        Sets.union(all.before.samplesByFunction().keySet(), all.after.samplesByFunction().keySet())
            .stream()
            .filter(function -> Math.abs(all.change(function)) >= MIN_CHANGE)
            .sorted()
            .toList();
    List<String> found = new ArrayList<>();
    List<Pair> rest = new ArrayList<>(tests);
    while (found.size() < MAX_FUNCTIONS) {
      Optional<String> clearest =
          candidates.stream()
              .filter(name -> Math.signum(all.change(name)) * zScore(name, rest) > CRITICAL_Z)
              .max(Comparator.comparingDouble(name -> Math.abs(zScore(name, rest))));
      if (clearest.isEmpty()) {
        break;
      }
      found.add(clearest.get());
      rest.replaceAll(test -> test.without(clearest.get()));
    }
    return found;
  }

  /**
   * The Cochran-Mantel-Haenszel statistic, with added variance for each start. Shares are compared
   * within each test, so a test that yields more samples does not look like a change.
   */
  private static double zScore(String function, List<Pair> tests) {
    double difference = 0;
    double variance = 0;
    for (Pair test : tests) {
      double before = test.before.samples();
      double after = test.after.samples();
      if (before > 0 && after > 0) {
        double weight = before * after / (before + after);
        double share = test.before.share(function) + test.change(function) * weight / before;
        double sampling = weight * share * (1 - share);
        difference += weight * test.change(function);
        variance += sampling + 2 * Math.pow(START_NOISE * sampling, 2);
      }
    }
    return variance > 0 ? difference / Math.sqrt(variance) : 0;
  }
}
