package org.etcdbench.report.scaleout;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.scaleout.RunModel.Resource;

/**
 * Decides how far the model of a test can be trusted for an outcome. Under a light load, its errors
 * add to the latency, so an interval can cover them. Under a heavy one, they have no bound.
 *
 * @param takenShare the share of the machine's CPUs that other processes took, from 0 to 1; 0 if it
 *     was too small to matter
 */
record Doubts(WriteModel model, double takenShare) {
  /** The allowance for members' processing time per write, which the model omits. */
  private static final double UNMODELED_MS = 1;

  /** Processes that wake up get some CPU time even on a full machine. */
  private static final double MIN_FREE_SHARE = 0.1;

  private static final String BUSY_MACHINE =
      "The members and other processes would keep the machine's CPUs busy, which the model does not cover; measure again when the machine is idle, or at a lower rate.";

  private boolean concurrent() {
    return model.runs().get(0).concurrent();
  }

  private boolean fixedRate() {
    return model.test().row().clients().isEmpty();
  }

  /** Why no interval can be given for an outcome; empty if one can. */
  Optional<String> obstacle(Outcome outcome) {
    if (model.test().throttled() && !concurrent()) {
      return Optional.of(
          "A CPU quota paused the members, so their latency cannot be predicted; measure with -p member-cpus=shared.");
    }
    return misfit()
        .filter(any -> concurrent())
        .or(() -> model.limit(outcome).flatMap(limit -> saturation(limit, outcome)));
  }

  private Optional<String> saturation(Resource limit, Outcome outcome) {
    if (limit != Resource.SHARED_MACHINE) {
      return Optional.of(
              "This rate would nearly saturate the cluster, so its latency cannot be predicted.")
          .filter(any -> fixedRate());
    }
    if (concurrent()) {
      return Optional.of(
          "The members would compete for the CPUs of one machine, which the model does not cover; only a measurement of that size can tell.");
    }
    return Optional.of(BUSY_MACHINE).filter(any -> Double.isInfinite(crowding(outcome)));
  }

  /**
   * The doubt about an outcome that has no {@link #obstacle}.
   *
   * @param predictedMs the latency of the writes in question; a long one tolerates a larger misfit
   */
  Doubt about(Outcome outcome, double predictedMs) {
    if (concurrent()) {
      return Doubt.NONE;
    }
    Optional<String> misfit = misfit(predictedMs);
    double crowding = crowding(outcome);
    double lowFactor = Math.max(MIN_FREE_SHARE, Math.min(1 - takenShare, crowding));
    return new Doubt(
        misfit.or(() -> Optional.of(BUSY_MACHINE).filter(any -> crowding > 1)),
        misfit.isPresent() ? misfitMs(outcome) : 0,
        lowFactor == 1 && crowding == 1 ? 0 : cpuBoundMs(outcome),
        lowFactor,
        Math.max(1, crowding));
  }

  /** If the model gave too much, it errs by the same share for a shorter latency. */
  private double misfitMs(Outcome outcome) {
    Residual residual = new Residual(model.measuredMs() - model.modelMs(), model.modelMs());
    return residual.ms() > 0
        ? residual.ms()
        : -residual.remainingMs(model.mean(run -> run.modelMs(outcome.of(run.timings()))));
  }

  /** The latency if all members were like the best. */
  private double cpuBoundMs(Outcome outcome) {
    return model.predictedMs(
        current -> {
          MemberTiming best = Outcome.Like.FASTEST.in(current);
          return outcome
              .of(current)
              .map(one -> one.withSync(best.syncMs()).withRoundTrip(best.roundTripMs()));
        });
  }

  /**
   * The factor by which waits for a shared machine's CPUs change at a fixed rate, which follows
   * from its idle share before and after. It is 1 if the machine is never nearly full.
   */
  private double crowding(Outcome outcome) {
    double before = machineShare(UnaryOperator.identity());
    double after = machineShare(outcome::of);
    if (!fixedRate() || Math.max(before, after) < Resource.BUSY_SHARE || after == before) {
      return 1;
    }
    return after >= 1 ? Double.POSITIVE_INFINITY : (1 - before) / (1 - after);
  }

  private double machineShare(UnaryOperator<Quorum> change) {
    return model.mean(run -> run.machineShare(change.apply(run.timings()).voters()));
  }

  /** Why the model does not describe the measured cluster; empty if it does. */
  Optional<String> misfit() {
    return misfit(model.measuredMs());
  }

  private Optional<String> misfit(double predictedMs) {
    double measuredMs = model.measuredMs();
    double modelMs = model.modelMs();
    double allowedMs =
        modelMs > measuredMs ? model.mean(RunModel::excessRoundTripMs) : UNMODELED_MS;
    if (Math.abs(modelMs - measuredMs)
        <= WriteModel.MODEL_ERROR * Math.max(measuredMs, predictedMs)
            + (concurrent() ? 0 : allowedMs)) {
      return Optional.empty();
    }
    boolean cpusMayExplain =
        concurrent() && modelMs < measuredMs && model.runs().get(0).cpus().isEmpty();
    return Optional.of(
        comparison()
            + (cpusMayExplain
                ? "; if the leader's CPUs are the limit, give their number with --cpus."
                : ", so it does not describe this test."));
  }

  private String comparison() {
    return "The model gives "
        + Units.time(model.modelMs())
        + " for "
        + model.test().row().voters()
        + " members, but "
        + Units.time(model.measuredMs())
        + " was measured";
  }
}
