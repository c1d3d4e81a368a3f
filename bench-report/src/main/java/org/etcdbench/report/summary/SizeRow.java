package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A change that is to be explained, and its counterparts.
 *
 * @param pairs one for each other result that has the test at both sizes
 */
public record SizeRow(TestChange subject, List<ChangePair> pairs) {
  public SizeRow {
    pairs = List.copyOf(pairs);
  }

  /** The conclusion from the counterparts about the loss of the larger cluster. */
  public enum Conclusion {
    NO_LOSS("no loss"),
    /** Equal members lose as much, or more. */
    MEMBER_COUNT("could be member count"),
    /** Equal members lose less, and no simulation has the test. */
    NOT_MEMBER_COUNT("not just member count"),
    /**
     * Simulated slow members lose as much, or the loss is between theirs and that of equal ones.
     */
    SLOW_MEMBERS("could be slow members"),
    MORE_THAN_SIMULATED("more than simulated"),
    /** Simulated slow members lose more, and the loss of equal members is unknown. */
    LESS_THAN_SIMULATED("less than simulated"),
    UNDECIDED("undecided");

    private final String words;

    Conclusion(String words) {
      this.words = words;
    }

    public String words() {
      return words;
    }

    /** Whether the loss is known to need another cause than the member count. */
    public boolean needsOtherCause() {
      return this == NOT_MEMBER_COUNT || this == SLOW_MEMBERS || this == MORE_THAN_SIMULATED;
    }
  }

  public Conclusion conclusion() {
    Set<ChangePair.Loss> equal = losses(false);
    Set<ChangePair.Loss> slow = losses(true);
    if (!subject.isLoss()) {
      return Conclusion.NO_LOSS;
    }
    if (equal.contains(ChangePair.Loss.SIMILAR) || equal.contains(ChangePair.Loss.SMALLER)) {
      return Conclusion.MEMBER_COUNT;
    }
    if (slow.contains(ChangePair.Loss.SIMILAR)) {
      return Conclusion.SLOW_MEMBERS;
    }
    if (slow.contains(ChangePair.Loss.SMALLER)) {
      return equal.isEmpty() ? Conclusion.LESS_THAN_SIMULATED : Conclusion.SLOW_MEMBERS;
    }
    if (!slow.isEmpty()) {
      return Conclusion.MORE_THAN_SIMULATED;
    }
    return equal.isEmpty() ? Conclusion.UNDECIDED : Conclusion.NOT_MEMBER_COUNT;
  }

  /** Whether this is a loss that the member count is not known to explain. */
  public boolean isUnexplained() {
    return subject.isLoss() && conclusion() != Conclusion.MEMBER_COUNT;
  }

  private Set<ChangePair.Loss> losses(boolean ofSlowMembers) {
    return pairs.stream()
        .filter(pair -> pair.source().hasSlowMembers() == ofSlowMembers)
        .map(ChangePair::loss)
        .filter(loss -> loss != ChangePair.Loss.UNKNOWN)
        .collect(Collectors.toSet());
  }

  /** The pair with this result; empty if it lacks the test. */
  public Optional<ChangePair> with(SizeChanges.Side side) {
    return pairs.stream().filter(pair -> pair.source().name().equals(side.name())).findFirst();
  }

  /** The largest share that any result with equal members gives the member count. */
  public Optional<ChangePair.Share> share() {
    return pairs.stream()
        .flatMap(pair -> pair.share().stream())
        .max(Comparator.comparingDouble(ChangePair.Share::fraction))
        .filter(any -> conclusion() != Conclusion.MEMBER_COUNT);
  }

  /**
   * Whether a result with equal members decides this row, or has too many runs for more to help.
   */
  public boolean isMeasuredWithEqualMembers() {
    return pairs.stream()
        .filter(pair -> !pair.source().hasSlowMembers())
        .anyMatch(
            pair ->
                pair.loss() != ChangePair.Loss.UNKNOWN
                    || pair.reference().change().runs() >= ReliableResult.MIN_RUNS);
  }
}
