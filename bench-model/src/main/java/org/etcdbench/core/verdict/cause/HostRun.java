package org.etcdbench.core.verdict.cause;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.HostUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;

/** One observed host during one run. */
record HostRun(RunResult run, String member, String host, HostUse use) {
  static List<HostRun> of(RunResult run) {
    return run.placement().stream()
        .flatMap(
            placed ->
                placed.observedUse().stream()
                    .map(use -> new HostRun(run, placed.member(), placed.host(), use)))
        .toList();
  }

  List<HostRun> others() {
    return of(run).stream().filter(other -> !other.member.equals(member)).toList();
  }

  /** Whether its member led throughout, by its metrics or else by its status before and after. */
  boolean leads() {
    return run.observations()
        .flatMap(Observations::leader)
        .map(leader -> leader.member().equals(member))
        .orElseGet(
            () ->
                Stream.of(run.before(), run.after())
                    .allMatch(
                        snapshot ->
                            snapshot.answered().stream()
                                .anyMatch(
                                    status -> status.name().equals(member) && status.leader())));
  }

  double busyPct() {
    return use.cpuBusyPct() + use.cpuStolenPct();
  }

  Optional<HostUse.Network> network() {
    return Optional.ofNullable(use.network());
  }

  Optional<HostUse.Queues> queues() {
    return Optional.ofNullable(use.queues());
  }

  double meanLatencyMs() {
    return run.ok().meanNs() / 1e6;
  }
}
