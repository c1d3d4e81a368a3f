package org.etcdbench.report.gate;

/**
 * The verdict on one metric. A regression must be statistically significant, with an estimate
 * beyond the tolerance, or else be {@linkplain LargeChanges large}. A pass requires an interval
 * that excludes any degradation beyond the tolerance.
 *
 * @param reason a short phrase that explains the verdict
 */
record Decision(GateVerdict verdict, String reason) {
  private static final Decision ACCEPTED = new Decision(GateVerdict.PASS, "accepted");
  private static final Decision STILL_WORSE = new Decision(GateVerdict.REGRESSION, "still worse");

  /**
   * Judges one metric by earlier results.
   *
   * @param p the p-value, adjusted for multiple comparisons
   * @param continuesLoss whether an earlier result failed, and this one has not recovered
   * @param accepted whether the user has accepted this result
   */
  static Decision onResult(Candidate candidate, double p, boolean continuesLoss, boolean accepted) {
    Decision alone = on(candidate, p, "may be restart noise");
    return switch (alone.verdict()) {
      case PASS, IMPROVEMENT -> alone;
      case REGRESSION -> accepted ? ACCEPTED : alone;
      case INCONCLUSIVE -> accepted ? ACCEPTED : continuesLoss ? STILL_WORSE : alone;
    };
  }

  /**
   * Judges one metric.
   *
   * @param p the p-value, adjusted for multiple comparisons
   * @param unknown the reason to report if there is no interval
   */
  static Decision on(Candidate candidate, double p, String unknown) {
    double limit = 1 + candidate.tolerance();
    double degradation = candidate.degradation();
    boolean significant = p <= candidate.alpha();
    if (significant && degradation > limit) {
      return new Decision(GateVerdict.REGRESSION, "worse");
    }
    if (LargeChanges.isCertainlyWorse(candidate)) {
      return new Decision(GateVerdict.REGRESSION, LargeChanges.WORSE);
    }
    if (significant && degradation < 1 / limit) {
      return new Decision(GateVerdict.IMPROVEMENT, "better");
    }
    if (candidate.same()) {
      return new Decision(GateVerdict.PASS, "the same");
    }
    if (candidate.maxDegradation() <= limit) {
      return new Decision(GateVerdict.PASS, "not worse");
    }
    if (candidate.estimate().interval95().isEmpty()) {
      return new Decision(GateVerdict.INCONCLUSIVE, unknown);
    }
    boolean worse = significant && degradation > 1;
    return new Decision(
        GateVerdict.INCONCLUSIVE, worse ? "worse, may exceed the tolerance" : "may be worse");
  }
}
