package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.diagnose.log.result.LoggedRequest;
import org.etcdbench.diagnose.log.result.RequestGroup;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.etcdbench.diagnose.log.result.SlowRequest.Cost;
import org.etcdbench.diagnose.log.result.SlowRequests;

/** Ranks the slow requests of all members, in bounded memory. */
final class RequestTotals {
  /** When a ranking has this many groups, its smaller half is folded into one. */
  private static final int MAX_GROUPS = 10_000;

  private static final int REPORTED = 20;
  private static final String OTHERS = "(others)";
  private static final Comparator<RequestGroup> BY_TIME =
      Comparator.comparing(RequestGroup::time).reversed().thenComparing(RequestGroup::name);
  private static final Comparator<RequestGroup> BY_BYTES =
      Comparator.comparingLong(RequestGroup::bytes).reversed().thenComparing(BY_TIME);
  private static final Comparator<SlowRequest> WORST_FIRST =
      Comparator.comparing((SlowRequest one) -> one.cost() != Cost.EXPENSIVE)
          .thenComparing(SlowRequest::tookOrZero, Comparator.reverseOrder())
          .thenComparing(SlowRequest::prefix);

  private record Shape(LoggedRequest.Type type, String prefix, Cost cost) {}

  private final Map<Cost, RequestGroup> costs = new EnumMap<>(Cost.class);
  private final Map<String, RequestGroup> prefixes = new HashMap<>();
  private final Map<String, RequestGroup> clients = new HashMap<>();
  private final Map<Shape, SlowRequest> worst = new LinkedHashMap<>();

  void add(SlowRequest request) {
    costs.merge(request.cost(), alone(request.cost().label(), request), RequestGroup::plus);
    add(prefixes, request.prefix(), request);
    if (request.client() != null) {
      add(clients, request.client(), request);
    }
    worst.merge(
        new Shape(request.request().type(), request.prefix(), request.cost()),
        request,
        (known, other) -> WORST_FIRST.compare(known, other) <= 0 ? known : other);
    if (worst.size() >= MAX_GROUPS) {
      worst.values().retainAll(new HashSet<>(worst()));
    }
  }

  private static RequestGroup alone(String name, SlowRequest request) {
    return new RequestGroup(
        name,
        1,
        request.cost() == Cost.EXPENSIVE ? 1 : 0,
        request.tookOrZero(),
        Objects.requireNonNullElse(request.bytes(), 0L));
  }

  private static void add(Map<String, RequestGroup> groups, String name, SlowRequest request) {
    groups.merge(name, alone(name, request), RequestGroup::plus);
    if (groups.size() >= MAX_GROUPS) {
      List<RequestGroup> kept = top(groups, MAX_GROUPS / 4);
      kept.forEach(group -> groups.remove(group.name()));
      RequestGroup others =
          groups.values().stream()
              .reduce(new RequestGroup(OTHERS, 0, 0, Duration.ZERO, 0), RequestGroup::plus);
      groups.clear();
      groups.put(OTHERS, others);
      kept.forEach(group -> groups.merge(group.name(), group, RequestGroup::plus));
    }
  }

  private static List<RequestGroup> top(Map<String, RequestGroup> groups, int count) {
    return Stream.of(BY_TIME, BY_BYTES)
        .flatMap(order -> groups.values().stream().sorted(order).limit(count))
        .distinct()
        .sorted(BY_TIME)
        .toList();
  }

  private List<SlowRequest> worst() {
    return worst.values().stream().sorted(WORST_FIRST).limit(REPORTED).toList();
  }

  SlowRequests requests() {
    return new SlowRequests(costs, top(prefixes, REPORTED), top(clients, REPORTED), worst());
  }
}
