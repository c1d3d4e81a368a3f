package org.etcdbench.core.result;

import static java.util.Objects.requireNonNullElse;

import org.etcdbench.core.util.Units;

/**
 * Bounds how long the clients of another tool can have been idle. They wait for the tool between
 * requests, and have nothing to send at the start and the end of a run.
 */
final class IdleClients {
  /**
   * The least share of the time for which a client with work has a request in flight. etcd's
   * performance page has a row with 41%, and a misplaced decimal point leaves at most 10%.
   */
  private static final double MIN_BUSY_SHARE = 0.2;

  private IdleClients() {}

  /** Whether idle clients can explain why fewer requests than clients were in flight. */
  static boolean canExplain(ImportedFigures figures, int clients) {
    double rounding = figures.roundingPct() / Units.PERCENT;
    // a figure that was rounded to zero has no upper bound here
    return rounding >= 1
        || figures.underWay() * (1 + rounding)
            >= MIN_BUSY_SHARE * working(figures, clients) * shareBeforeLastRequest(figures);
  }

  /** A client needs a request, and one that fails may occupy it for the whole run. */
  private static double working(ImportedFigures figures, int clients) {
    double runs = requireNonNullElse(figures.runs(), 1);
    Long requests = figures.requests();
    double used = requests == null ? clients : Math.min(clients, requests / runs);
    return Math.max(0, used - requireNonNullElse(figures.errors(), 0L) / runs);
  }

  /** The slowest request may be the last, so that all other clients wait for it. */
  private static double shareBeforeLastRequest(ImportedFigures figures) {
    double runs = requireNonNullElse(figures.runs(), 1);
    double runNs =
        figures.okCount()
            / runs
            / requireNonNullElse(figures.okPerSec(), Double.NaN)
            * Units.NS_PER_S;
    double lastShare = requireNonNullElse(figures.maxNs(), 0.0) / runNs;
    return Double.isNaN(lastShare) ? 1 : Math.max(0, 1 - lastShare);
  }
}
