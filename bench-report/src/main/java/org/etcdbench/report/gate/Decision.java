package org.etcdbench.report.gate;

/**
 * What is said of a figure: it is worse only if that is no chance, among all that are judged
 * together, and the estimate lies beyond the tolerance; it passes only if its interval does not
 * reach beyond it.
 *
 * @param verdict on it
 * @param reason of the verdict, a few words
 */
record Decision(GateVerdict verdict, String reason) {

  /**
   * That on a figure.
   *
   * @param p how likely any difference as large is by chance, among all that are judged together
   * @param unknown what to say where there is no interval
   */
  static Decision on(Candidate candidate, double p, String unknown) {
    double limit = 1 + candidate.tolerance();
    double badness = candidate.badness();
    boolean noChance = p <= candidate.alpha();
    if (noChance && badness > limit) {
      return new Decision(GateVerdict.REGRESSION, "worse");
    }
    if (noChance && badness < 1 / limit) {
      return new Decision(GateVerdict.IMPROVEMENT, "better");
    }
    if (candidate.same()) {
      return new Decision(GateVerdict.PASS, "the same");
    }
    if (candidate.worstBadness() <= limit) {
      return new Decision(GateVerdict.PASS, "not worse");
    }
    if (candidate.estimate().interval95().isEmpty()) {
      return new Decision(GateVerdict.INCONCLUSIVE, unknown);
    }
    boolean worse = noChance && badness > 1;
    return new Decision(
        GateVerdict.INCONCLUSIVE, worse ? "worse, may exceed the tolerance" : "may be worse");
  }
}
