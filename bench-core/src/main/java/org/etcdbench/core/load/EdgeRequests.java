package org.etcdbench.core.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import org.etcdbench.core.load.ClientTally.Success;

/**
 * Chooses which successes at the edges of a closed load's window are recorded.
 *
 * <p>Slow requests are the most likely to be in flight at an edge, so only one edge may count,
 * which is normally the closing one. That would hide a single stall at the opening edge. Requests
 * that waited for such a stall therefore replace ordinary ones at the closing edge. If requests at
 * other times are about as slow, the window already has its share of them, and nothing is replaced.
 */
final class EdgeRequests {
  /** A request has stalled if it took this many times as long as the slowest at any other time. */
  private static final int STALL_FACTOR = 2;

  private EdgeRequests() {}

  /** Returns one request for each measured success that was in flight at the closing edge. */
  static List<Success> toRecord(List<ClientTally> clients) {
    List<Success> last = clients.stream().flatMap(client -> client.last().stream()).toList();
    List<Success> leadIn =
        clients.stream()
            .flatMap(client -> client.slowestOfLeadIn().stream())
            .sorted(Comparator.comparingLong(Success::responseNs).reversed())
            .toList();
    OptionalLong otherNs =
        leadIn.isEmpty() ? OptionalLong.empty() : slowestOtherNs(leadIn.get(0), clients);
    if (otherNs.isEmpty()) {
      return last;
    }
    long stallNs = STALL_FACTOR * otherNs.getAsLong();
    Iterator<Success> stalled =
        leadIn.stream().filter(request -> request.responseNs() > stallNs).iterator();
    List<Success> chosen = new ArrayList<>();
    for (Success request : last) {
      chosen.add(stalled.hasNext() && request.responseNs() <= stallNs ? stalled.next() : request);
    }
    return chosen;
  }

  /** The longest measured response time, apart from requests that waited together with this one. */
  private static OptionalLong slowestOtherNs(Success request, List<ClientTally> clients) {
    return clients.stream()
        .filter(client -> client.measured() > 0 && !client.slowestCoincidesWith(request))
        .mapToLong(ClientTally::slowestNs)
        .max();
  }
}
