package org.etcdbench.core.run.scenario;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.observe.OpenFiles;
import org.etcdbench.core.observe.OpenFiles.Need;
import org.etcdbench.core.run.load.LoadFiles;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Scenario;

/**
 * Fits the warm-up's loads into the free open files, so that it can precede every run that fits.
 * With an ample limit, the loads keep their connections.
 *
 * @param files empty if the limit is unknown
 * @param standIn whether this process also holds the server's end of each connection
 */
record WarmupRoom(Optional<OpenFiles> files, boolean standIn, boolean besideMembers) {
  /** The warm-up reconnects, and the old connections close while the new ones open. */
  private static final int GENERATIONS = 2;

  static WarmupRoom here(boolean standIn, boolean besideMembers) {
    return new WarmupRoom(OpenFiles.here(), standIn, besideMembers);
  }

  /** Whether the loads can be connected at the same time, with at least one connection each. */
  boolean fitsTogether(List<Scenario> loads) {
    return loads.size() == 1 || loads.stream().allMatch(load -> conns(load, loads) >= 1);
  }

  List<Scenario> together(List<Scenario> loads) {
    return loads.stream().map(load -> withAtMost(conns(load, loads), load)).toList();
  }

  Scenario alone(Scenario load) {
    return together(List.of(load)).get(0);
  }

  /** All loads keep the same fraction of their connections. */
  private long conns(Scenario load, List<Scenario> all) {
    int conns = load.load().conns();
    Need need =
        all.stream()
            .map(one -> LoadFiles.of(one, besideMembers))
            .reduce(
                all.stream().anyMatch(LoadFiles::usesGrpcLibrary)
                    ? Need.ofGrpcLibrary()
                    : Need.NONE,
                Need::plus);
    long sockets = need.connections() * GENERATIONS * (standIn ? 2 : 1);
    return files
        .map(known -> Math.max(0, known.free() - need.others()))
        .filter(free -> free < sockets)
        .map(free -> Math.max(free * conns / sockets, free >= oneEach(all) ? 1 : 0))
        .orElse((long) conns);
  }

  /** The files for one connection of each load. */
  private long oneEach(List<Scenario> all) {
    return (long) all.size() * GENERATIONS * (standIn ? 2 : 1);
  }

  /** Keeps at least one connection, or one for each API server. */
  static Scenario withAtMost(long limit, Scenario test) {
    if (test.load().conns() <= limit) {
      return test;
    }
    int servers = PerMemberServers.in(test) ? test.apiServers().orElseThrow().count() : 1;
    int conns =
        Math.min(
            test.load().conns(), PerMemberServers.roundConns((int) Math.max(1, limit), servers));
    Load load =
        test.load() instanceof OpenLoad open
            ? new OpenLoad(conns, open.rate(), open.arrival(), open.maxInFlight())
            : new ClosedLoad(conns, test.clients().orElseThrow());
    return test.with(load, test.warmup(), test.measurement());
  }
}
