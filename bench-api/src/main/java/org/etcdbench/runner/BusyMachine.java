package org.etcdbench.runner;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.SharedHosts;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.observe.GeneratorProbe;
import org.etcdbench.core.observe.MachineProbe;
import org.etcdbench.core.result.MachineUse;

/** Finds out before a prediction's load whether other work on this machine may spoil it. */
final class BusyMachine {
  private static final Duration SAMPLE = Duration.ofMillis(500);

  /** A prediction is withheld at 80%, and the load and the added members can take half of that. */
  private static final double LIMIT_WITH_MEMBERS_PCT = 40;

  /** The generator alone needs little CPU time, but must not wait for it. */
  private static final double LIMIT_PCT = 80;

  private BusyMachine() {}

  /** Empty if the machine is idle enough, or its CPU use is unknown. */
  static Optional<String> warning(ExistingMembers members) throws InterruptedException {
    List<Endpoint> endpoints =
        Streams.zip(members.names().stream(), members.urls().stream(), Endpoint::new).toList();
    boolean membersHere =
        SharedHosts.among(endpoints).filter(host -> !host.membersHere().isEmpty()).isPresent();
    try {
      GeneratorProbe own = GeneratorProbe.start(members.time());
      MachineProbe machine = MachineProbe.start();
      members.time().sleep(SAMPLE);
      GeneratorProbe.Stretch used = own.lap();
      return warning(
          machine.since(), (double) used.cpuNs() / Math.max(1, used.elapsedNs()), membersHere);
    } catch (IOException e) {
      // the prediction does not consider an unknown CPU use either
      return Optional.empty();
    }
  }

  /**
   * Judges a sample.
   *
   * @param ownCpus the CPUs that this process used, which is still starting
   */
  static Optional<String> warning(MachineUse machine, double ownCpus, boolean membersHere) {
    double othersPct = machine.busyPct() + machine.stolenPct() - 100 * ownCpus / machine.cpus();
    return othersPct < (membersHere ? LIMIT_WITH_MEMBERS_PCT : LIMIT_PCT)
        ? Optional.empty()
        : Optional.of(
            "Other processes use "
                + Math.round(othersPct)
                + "% of this machine's CPUs, so the prediction may be withheld; stop them, or wait until the machine is idle");
  }
}
