package org.etcdbench.api;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.scaleout.Advice;
import org.etcdbench.report.scaleout.TargetCheck;

/**
 * One option for a cluster with slow or distant members; see {@link Result#options}.
 *
 * <p>Only the library creates this record. Its constructor is not supported API, and can change in
 * any release.
 *
 * @param action such as {@code Remove m4 and m5}, or {@code Now} for the present cluster
 * @param meanMs of writes over all members, or to the leader if the result has only concurrent
 *     clients; empty if it is withheld. A measured mean is both ends of its interval
 * @param recommended true for at most one option
 * @param bestWithoutHardware whether it is the choice among the options that need no new hardware
 */
public record ClusterOption(
    String action,
    int members,
    Optional<Prediction.Estimate> meanMs,
    int failuresTolerated,
    boolean needsHardware,
    boolean recommended,
    boolean bestWithoutHardware) {

  static ClusterOption of(Advice.Option option) {
    return new ClusterOption(
        option.action(),
        option.members(),
        option.meanMs().map(Prediction::estimate),
        option.failuresTolerated(),
        option.effort() == Advice.Effort.HARDWARE,
        option.recommended(),
        option.isBestWithoutHardware());
  }

  static List<Slo> targets(String... texts) {
    return Stream.of(texts).map(Slo::parse).map(TargetCheck::predictable).toList();
  }
}
