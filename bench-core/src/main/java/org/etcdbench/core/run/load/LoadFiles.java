package org.etcdbench.core.run.load;

import org.etcdbench.core.driver.EventLoops;
import org.etcdbench.core.observe.OpenFiles.Need;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;

/** Counts the connections and other files that the {@link ActiveLoad} of a test opens. */
public final class LoadFiles {
  private LoadFiles() {}

  /** Excludes the event loops of the gRPC library, which all loads share. */
  public static Need of(Scenario test, boolean besideMembers) {
    return Need.ofLoad(
        test.driver() == DriverKind.LOOPBACK ? 0 : connections(test) + catchUps(test),
        EventLoops.atMost(test, besideMembers));
  }

  /** Each catch-up has a connection of its own. One of an open load is assumed to take a second. */
  private static long catchUps(Scenario test) {
    if (!test.operation().catchesUp()) {
      return 0;
    }
    return test.load() instanceof OpenLoad open
        ? Math.min(open.maxInFlight(), (long) Math.ceil(open.peakPerSec()))
        : test.clients().orElseThrow();
  }

  /**
   * With API servers, reads, transactions and the watches of each set are on separate connections.
   */
  public static int connections(Scenario test) {
    int conns = test.load().conns();
    int watching = test.keyWatches().isPresent() ? 0 : Math.min(test.watchers(), conns);
    return test.apiServers()
            .map(
                servers ->
                    2 * (conns + servers.count())
                        + watching * test.mixed().orElseThrow().keySets().size())
            .orElse(conns + watching)
        + (test.compaction() == null ? 0 : 1)
        + (test.operation().endsLeasesAtOnce() ? ActiveLoad.RENEWAL_STREAMS : 0)
        + (test.stm().filter(Stm::locks).isPresent() ? conns : 0);
  }

  public static boolean usesGrpcLibrary(Scenario test) {
    return test.driver() == DriverKind.JETCD
        || test.apiServers().isPresent()
        || test.stm().isPresent()
        || test.keyWatches().isPresent()
        || test.operations().stream().anyMatch(one -> one.hasLeases() || one.sharesLease());
  }
}
