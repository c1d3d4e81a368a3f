package org.etcdbench.report.scaleout;

import org.etcdbench.report.quorum.ClientFigure;

/** Looks up what a forecast says about the clients of all members. */
final class PredictedClients {
  private PredictedClients() {}

  static Forecast.Figure figure(Forecast.Clients clients, ClientFigure figure) {
    return switch (figure) {
      case WRITES -> clients.writes();
      case SLOWEST_WRITES -> clients.slowestWrites();
      case READS -> clients.reads();
      case SLOWEST_READS -> clients.slowestReads();
    };
  }
}
