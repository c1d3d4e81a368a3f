package org.etcdbench.core.result;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Monitoring data from the start of a run's first measured iteration to the end of its last,
 * including the gaps between them. Unavailable data is absent, never zero.
 *
 * @param members member metrics in cluster order; empty if not read
 * @param logs log events of managed members; empty if not read
 * @param pauses load generator pauses; null if not monitored
 * @param machine CPU usage of the generator's machine; null if unknown
 * @param serverCount the members' request counts; null if unknown
 * @param membersHere names of members known to run on the generator's machine; null if not checked
 * @param roundTrips null for tests without writes, under a CPU quota, on one CPU, and in older
 *     results
 * @param calls the calls in that time, even outside the windows, of custom code or of an extra run
 *     on one CPU; otherwise null
 * @param probeReads the latency of the probe's linearizable reads during the measured iterations,
 *     which stand for those of other clients; null if there were none. For a run without
 *     iterations, the reads that kept its load from starting
 * @param probeReadsByMember the same reads by the name of the member; null if there were none, and
 *     in older results
 */
public record Observations(
    List<MemberMetrics> members,
    List<MemberEvents> logs,
    @Nullable GeneratorPauses pauses,
    @Nullable MachineUse machine,
    @Nullable ServerCount serverCount,
    @Nullable List<String> membersHere,
    @Nullable RoundTrips roundTrips,
    @Nullable Long calls,
    @Nullable Latency probeReads,
    @Nullable Map<String, MemberLatency> probeReadsByMember) {

  public Observations {
    members = List.copyOf(members);
    logs = List.copyOf(logs);
    membersHere = membersHere == null ? null : List.copyOf(membersHere);
    probeReadsByMember =
        probeReadsByMember == null || probeReadsByMember.isEmpty()
            ? null
            : Map.copyOf(probeReadsByMember);
  }

  /** The members that are known to run on the generator's machine. */
  public List<String> here() {
    return membersHere == null ? List.of() : membersHere;
  }

  /** Returns the load generator's pauses, if they were monitored. */
  public Optional<GeneratorPauses> generatorPauses() {
    return Optional.ofNullable(pauses);
  }

  /** Returns the CPU usage of the generator's machine, if known. */
  public Optional<MachineUse> machineUse() {
    return Optional.ofNullable(machine);
  }

  /** Returns the members' request counts, if known. */
  public Optional<ServerCount> countedByServer() {
    return Optional.ofNullable(serverCount);
  }

  /** Returns the number of requests or calls that the members' metrics cover, if known. */
  public Optional<Long> sent() {
    return countedByServer().map(ServerCount::client).or(() -> Optional.ofNullable(calls));
  }

  /** The metrics of the member that led at every scrape; empty if there is none. */
  public Optional<MemberMetrics> leader() {
    return members.stream().filter(MemberMetrics::leader).findFirst();
  }
}
