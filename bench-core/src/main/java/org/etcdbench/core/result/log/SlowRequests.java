package org.etcdbench.core.result.log;

import java.util.List;
import java.util.Map;

/**
 * All slow requests of the logs.
 *
 * @param byCost only the costs that occurred
 * @param prefixes the groups with the most time and those with the most bytes, by descending time
 * @param clients the top client groups; only "request stats" lines name a client
 * @param worst the slowest request of each type, prefix and cost: expensive ones first, then by
 *     descending time
 */
public record SlowRequests(
    Map<SlowRequest.Cost, RequestGroup> byCost,
    List<RequestGroup> prefixes,
    List<RequestGroup> clients,
    List<SlowRequest> worst) {
  public SlowRequests {
    byCost = Map.copyOf(byCost);
    prefixes = List.copyOf(prefixes);
    clients = List.copyOf(clients);
    worst = List.copyOf(worst);
  }

  public long count() {
    return byCost.values().stream().mapToLong(RequestGroup::requests).sum();
  }

  public long count(SlowRequest.Cost cost) {
    RequestGroup group = byCost.get(cost);
    return group == null ? 0 : group.requests();
  }
}
