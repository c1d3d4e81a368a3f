package org.etcdbench.diagnose.log.result;

import java.util.List;
import java.util.Map;
import org.etcdbench.core.util.KeyNames;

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

  /** These requests with hashes for the parts of their keys that can name a person. */
  SlowRequests withHiddenKeys() {
    return new SlowRequests(
        byCost,
        prefixes.stream().map(SlowRequests::hidden).toList(),
        clients,
        worst.stream().map(SlowRequests::hidden).toList());
  }

  private static RequestGroup hidden(RequestGroup group) {
    return new RequestGroup(
        hidden(group.name()), group.requests(), group.expensive(), group.time(), group.bytes());
  }

  private static SlowRequest hidden(SlowRequest slow) {
    LoggedRequest request = slow.request();
    String key =
        request.type() == LoggedRequest.Type.OTHER ? request.key() : KeyNames.hashed(request.key());
    return new SlowRequest(
        slow.member(),
        new LoggedRequest(
            request.type(), key, request.paged(), request.writes(), request.valueBytes()),
        hidden(slow.prefix()),
        slow.cost(),
        slow.at(),
        slow.took(),
        slow.keys(),
        slow.bytes(),
        slow.client(),
        slow.error());
  }

  /** A group such as {@code (lease grant)} is no key, because a key's prefix cannot end so. */
  private static String hidden(String prefix) {
    return prefix.startsWith("(") && prefix.endsWith(")") ? prefix : KeyNames.hashed(prefix);
  }

  public long count() {
    return byCost.values().stream().mapToLong(RequestGroup::requests).sum();
  }

  public long count(SlowRequest.Cost cost) {
    RequestGroup group = byCost.get(cost);
    return group == null ? 0 : group.requests();
  }
}
