package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;

/** How many member failures a cluster tolerates without losing quorum. */
public final class FaultTolerance {
  private FaultTolerance() {}

  /** Such as {@code The cluster tolerates 1 member failure.}; empty if the sizes are unknown. */
  public static String of(List<ScenarioResult> rows) {
    List<Integer> sizes =
        rows.stream()
            .filter(row -> row.key(ScenarioKey.MEMBERS).isPresent())
            .map(ScenarioResult::voters)
            .distinct()
            .sorted()
            .toList();
    if (sizes.isEmpty()) {
      return "";
    }
    int smallest = sizes.get(0);
    if (sizes.size() == 1) {
      return "The cluster tolerates " + failures(smallest, "member failure") + ".";
    }
    String first =
        "With "
            + Units.count(smallest, "member")
            + " the cluster tolerates "
            + failures(smallest, "failure");
    return sizes.stream()
        .skip(1)
        .map(
            size ->
                "; with "
                    + size
                    + " it tolerates "
                    + (tolerated(size) == 0 ? "none" : tolerated(size)))
        .collect(Collectors.joining("", first, "."));
  }

  /** The voting members at each size of these rows, which may include learners. */
  public static List<String> voters(List<String> sizes, List<ScenarioResult> rows) {
    return sizes.stream()
        .map(
            size ->
                rows.stream()
                    .filter(row -> row.key(ScenarioKey.MEMBERS).equals(Optional.of(size)))
                    .map(row -> Integer.toString(row.voters()))
                    .findFirst()
                    .orElse(size))
        .toList();
  }

  /** Such as {@code Tolerates 3 member failures instead of 1.}, for sizes with the base first. */
  public static String change(List<String> sizes) {
    return "Tolerates " + compared(sizes, "member failure");
  }

  /** Like {@link #change}, but stresses a loss, which is the price of a plan for fewer members. */
  public static String planned(List<String> sizes) {
    List<Integer> tolerated =
        sizes.stream().map(size -> tolerated(Integer.parseInt(size))).toList();
    return tolerated.stream().skip(1).allMatch(count -> count < tolerated.get(0))
        ? "The cluster would tolerate "
            + (tolerated.get(1) == 0 ? "" : "only ")
            + compared(sizes, "member failure")
        : change(sizes);
  }

  /** Like {@link #change}, to follow a sentence that is about the number of members. */
  public static String conclusion(List<String> sizes) {
    return "The cluster tolerates " + compared(sizes, "failure");
  }

  private static String compared(List<String> sizes, String noun) {
    int base = tolerated(Integer.parseInt(sizes.get(0)));
    List<Integer> others = sizes.stream().skip(1).map(Integer::valueOf).toList();
    int first = others.get(0);
    if (others.size() == 1) {
      return failures(first, noun)
          + (tolerated(first) == base ? ", as before." : " instead of " + base + ".");
    }
    List<String> parts =
        Stream.concat(
                Stream.of(failures(first, noun) + " with " + first),
                others.stream().skip(1).map(size -> tolerated(size) + " with " + size))
            .toList();
    return Words.list(parts) + ", instead of " + base + ".";
  }

  private static String failures(int members, String noun) {
    return tolerated(members) == 0 ? "no " + noun + "s" : Units.count(tolerated(members), noun);
  }

  public static int tolerated(int members) {
    return (members - 1) / 2;
  }
}
