package org.etcdbench.report.compare;

import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;

/** Gives several results short, unique names. */
final class ResultNames {
  private static final String STAMP_SEPARATOR = "-";

  private ResultNames() {}

  /**
   * Names results of one profile by variant or else by start time, if those are unique. Otherwise
   * uses the IDs, with a suffix such as {@code #2} if any ID repeats.
   */
  static List<String> of(List<BenchResult> results) {
    boolean oneProfile = results.stream().map(r -> r.profile().name()).distinct().count() == 1;
    List<String> variants = results.stream().flatMap(result -> result.variant().stream()).toList();
    if (oneProfile && variants.size() == results.size() && distinct(variants)) {
      return variants;
    }
    List<String> stamps = results.stream().map(ResultNames::stamp).toList();
    if (oneProfile && distinct(stamps)) {
      return stamps;
    }
    List<String> ids = results.stream().map(BenchResult::id).toList();
    return distinct(ids)
        ? ids
        : IntStream.range(0, ids.size()).mapToObj(i -> ids.get(i) + "#" + (i + 1)).toList();
  }

  private static String stamp(BenchResult result) {
    int end = result.id().indexOf(STAMP_SEPARATOR);
    return end <= 0 ? result.id() : result.id().substring(0, end);
  }

  private static boolean distinct(List<String> names) {
    return new HashSet<>(names).size() == names.size();
  }
}
