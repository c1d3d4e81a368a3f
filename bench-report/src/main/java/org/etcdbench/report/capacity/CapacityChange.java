package org.etcdbench.report.capacity;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.util.Texts;

/**
 * The difference between two capacities of the same test.
 *
 * @param test the test's display name
 * @param from the baseline's name: {@code 3 members}, or a result ID
 * @param to the name of the other side
 */
public record CapacityChange(
    String test, String from, String to, CapacityAnswer base, CapacityAnswer other) {

  public CapacityChange {
    Objects.requireNonNull(test, "test is null");
    Objects.requireNonNull(from, "from is null");
    Objects.requireNonNull(to, "to is null");
    Objects.requireNonNull(base, "base is null");
    Objects.requireNonNull(other, "other is null");
  }

  /** Compares each cluster size with the first one, for every test in a result. */
  public static List<CapacityChange> bySize(BenchResult result) {
    List<CapacityAnswer> answers = CapacityAnswer.of(result);
    List<CapacityChange> changes = new ArrayList<>();
    for (CapacityAnswer other : answers) {
      CapacityAnswer base =
          answers.stream().filter(it -> it.test().equals(other.test())).findFirst().orElse(other);
      if (!base.equals(other)) {
        changes.add(
            new CapacityChange(
                other.test(),
                Units.count(base.members(), "member"),
                Units.count(other.members(), "member"),
                base,
                other));
      }
    }
    return changes;
  }

  /** Compares each result with the first one, for tests that both ran with the same targets. */
  public static List<CapacityChange> byResult(List<BenchResult> results) {
    List<CapacityChange> changes = new ArrayList<>();
    BenchResult first = results.get(0);
    for (BenchResult result : results.subList(1, results.size())) {
      for (CapacityAnswer other : CapacityAnswer.of(result)) {
        CapacityAnswer.of(first).stream()
            .filter(base -> base.test().equals(other.test()) && base.members() == other.members())
            .filter(base -> base.targetsHeld().equals(other.targetsHeld()))
            .forEach(
                base ->
                    changes.add(
                        new CapacityChange(
                            Units.count(base.members(), "member") + ", " + base.test(),
                            first.id(),
                            result.id(),
                            base,
                            other)));
      }
    }
    return changes;
  }

  public String sentence() {
    if (base.capacityPerSec().isEmpty() || other.capacityPerSec().isEmpty()) {
      return subject()
          + ": "
          + to
          + " and "
          + from
          + " cannot be compared: at least one has no passing rate.";
    }
    double before = base.capacityPerSec().get();
    double after = other.capacityPerSec().get();
    if (overlaps()) {
      return String.format(
          Locale.ROOT,
          "%s: no measurable difference between %s and %s (%s/s and %s/s).",
          subject(),
          to,
          from,
          Units.number(after),
          Units.number(before));
    }
    return String.format(
        Locale.ROOT,
        "%s: %s can sustain %s %s/s, %s%.0f%% %s than %s (%s/s).",
        subject(),
        to,
        other.estimate().isPresent() ? "about" : "at least",
        Units.number(after),
        base.estimate().isPresent() && other.estimate().isPresent() ? "" : "at least ",
        Math.abs(after / before - 1) * PERCENT,
        after < before ? "less" : "more",
        from,
        Units.number(before));
  }

  /** The test, with the value size if both sides have the same. */
  private String subject() {
    String values = Texts.common(Stream.of(base, other).map(side -> side.values().orElse("")));
    return Texts.join(" with ", test, values);
  }

  /**
   * Whether the two intervals overlap. A lower bound counts as an interval without an upper end.
   */
  private boolean overlaps() {
    return lowest(base) <= highest(other) && lowest(other) <= highest(base);
  }

  private static double lowest(CapacityAnswer answer) {
    return answer.estimate().map(CapacityEstimate::lowPerSec).or(answer::holds).orElse(0.0);
  }

  private static double highest(CapacityAnswer answer) {
    return answer.estimate().map(CapacityEstimate::highPerSec).orElse(Double.POSITIVE_INFINITY);
  }
}
