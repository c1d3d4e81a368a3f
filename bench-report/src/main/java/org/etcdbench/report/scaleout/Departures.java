package org.etcdbench.report.scaleout;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.SlowMembers;

/**
 * The order in which members leave a cluster that shrinks. It is the same for all runs and tests,
 * because similar members rank differently in each.
 *
 * @param typical the cluster that the text of a prediction is about
 * @param acknowledgementMs the mean over runs, by name
 * @param last the leader, unless it is slow; keeping it spares an election
 */
record Departures(Quorum typical, Map<String, Double> acknowledgementMs, Optional<String> last) {
  static Departures of(WriteModel model) {
    List<Quorum> runs = model.runs().stream().map(RunModel::timings).toList();
    Quorum typical = model.typical().timings();
    return new Departures(
        typical,
        runs.stream()
            .flatMap(run -> run.inOrder().stream())
            .collect(
                Collectors.groupingBy(
                    MemberTiming::name,
                    Collectors.averagingDouble(MemberTiming::acknowledgementMs))),
        Optional.of(typical.leader())
            .filter(leader -> !SlowMembers.in(runs).includes(leader))
            .map(MemberTiming::name));
  }

  /** The names of a run's members. With rotating hosts, each run has other ones. */
  Stream<String> slowestFirst(Quorum run) {
    return run.inOrder().stream()
        .sorted(
            Comparator.comparing((MemberTiming one) -> !last.equals(Optional.of(one.name())))
                .thenComparingDouble(
                    one -> acknowledgementMs.getOrDefault(one.name(), one.acknowledgementMs()))
                .thenComparing(MemberTiming::name)
                .reversed())
        .map(MemberTiming::name);
  }

  /** The remaining member under which writes would be fastest. */
  static String bestLeader(Quorum all, Set<String> leaving) {
    return all.inOrder().stream()
        .filter(one -> !leaving.contains(one.name()))
        .min(Comparator.comparingDouble(one -> all.ledBy(one).without(leaving).commitMs()))
        .orElseThrow()
        .name();
  }
}
