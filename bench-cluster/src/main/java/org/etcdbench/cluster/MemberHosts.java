package org.etcdbench.cluster;

import java.util.List;
import org.etcdbench.core.result.MemberHost;

/** The hosts of a cluster whose members run on other machines. Safe for use by several threads. */
public interface MemberHosts {
  /** Where each member that the cluster ever had was started, without observations. */
  List<MemberHost> placement();

  /** Starts observing the hosts. Call it while no load runs. */
  Watch watch();

  /** Whether the connection to a member's host is lost. Waits for a response or a timeout. */
  default boolean isLost(String member) throws InterruptedException {
    return false;
  }

  /** An observation of all hosts. */
  interface Watch extends AutoCloseable {
    /**
     * Stops observing and returns the hosts with their observations. Call it while no load runs.
     */
    List<MemberHost> end();

    /** Stops observing and discards the observations. */
    @Override
    void close();
  }
}
