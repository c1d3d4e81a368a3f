package org.etcdbench.core.run.load;

import org.etcdbench.core.driver.EventLoops;
import org.etcdbench.core.observe.OpenFiles.Need;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;

/** Counts the connections and other files that the {@link ActiveLoad} of a test opens. */
public final class LoadFiles {
  private LoadFiles() {}

  /** Excludes the event loops of the gRPC library, which all loads share. */
  public static Need of(Scenario test, boolean besideMembers) {
    return Need.ofLoad(
        test.driver() == DriverKind.LOOPBACK ? 0 : connections(test),
        EventLoops.atMost(test, besideMembers));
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
