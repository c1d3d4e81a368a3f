package org.etcdbench.report.scaleout;

import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.report.quorum.LatencySplit;

/**
 * Finds why an outcome changes the mean latency, by changing one thing at a time as {@link
 * LatencySplit} does for measurements.
 */
record OutcomeCauses(WriteLatency latency, Outcome outcome) {
  /** A change of the mean latency by this factor is explained. */
  private static final double LARGE_FACTOR = 1.25;

  static boolean isLarge(double measuredMs, double predictedMs) {
    return Math.abs(Math.log(predictedMs / measuredMs)) >= Math.log(LARGE_FACTOR);
  }

  /** Finds the causes, and a remedy for the given writes. */
  Forecast.Causes find(WriteLatency remedied) {
    WriteModel model = latency.model();
    double currentMs = latency.meanMs(UnaryOperator.identity());
    double latencyMs = latency.meanMs(outcome::of);
    double countMs = changeMs((typical, member) -> typical);
    double disksMs =
        changeMs((typical, member) -> member.withRoundTrip(typical.roundTripMs())) - countMs;
    double networkMs = latencyMs - currentMs - countMs - disksMs;
    Quorum after = outcome.of(model.typical().timings());
    SlowMembers slow = SlowMembers.in(List.of(after));
    boolean slowQuorum = new QuorumText(after, slow, model.predictedMs(outcome::of)).delaysWrites();
    return new Forecast.Causes(
        countMs,
        disksMs,
        networkMs,
        slowQuorum,
        after.inOrder().stream()
            .filter(slow::includes)
            .mapToDouble(MemberTiming::acknowledgementMs)
            .max(),
        isLarge(currentMs, latencyMs) ? reason(countMs, disksMs, networkMs, slow) : "",
        new Remedies(remedied, outcome, outcome.atAllSizes()).sentence().orElse(""));
  }

  /** The change in latency if each member were replaced, given the typical current member. */
  private double changeMs(BinaryOperator<MemberTiming> replacement) {
    return latency
        .model()
        .mean(
            run -> {
              UnaryOperator<MemberTiming> replace =
                  member -> replacement.apply(run.timings().typical(), member).named(member.name());
              return latency.ms(run, current -> outcome.of(current).map(replace))
                  - latency.ms(run, current -> current.map(replace));
            });
  }

  /** Names the part that exceeds the others together, of those that point the way of the change. */
  private String reason(double countMs, double disksMs, double networkMs, SlowMembers slow) {
    double sign = Math.signum(countMs + disksMs + networkMs);
    double halfMs =
        DoubleStream.of(countMs, disksMs, networkMs).map(ms -> Math.max(0, sign * ms)).sum() / 2;
    if (sign * disksMs > halfMs) {
      return sign > 0 && areNew(slow.disks())
          ? "the new disks are slow"
          : "they would wait for " + (sign > 0 ? "slower" : "faster") + " disks";
    }
    if (sign * networkMs > halfMs) {
      return sign > 0 && areNew(slow.distant())
          ? "the new members are far away"
          : "they would wait for " + (sign > 0 ? "longer" : "shorter") + " round trips";
    }
    return sign * countMs > halfMs ? "there are " + (sign > 0 ? "more" : "fewer") + " members" : "";
  }

  private boolean areNew(Set<String> names) {
    return !names.isEmpty()
        && latency.model().typical().timings().inOrder().stream()
            .map(MemberTiming::name)
            .noneMatch(names::contains);
  }
}
