package org.etcdbench.core.run.load;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.scenario.Target;

/** Which member each connection is pinned to. */
public final class Pinning {
  private Pinning() {}

  /**
   * One endpoint for each connection, round robin over the targeted members. A learner is targeted
   * only by its name.
   *
   * @throws ClusterException if the target matches no reachable member
   */
  static List<Endpoint> assign(
      Target target, List<Endpoint> members, String leader, int conns, Set<String> learners)
      throws ClusterException {
    List<Endpoint> targeted =
        members.stream()
            .filter(
                one ->
                    Target.selects(
                        target,
                        one.member(),
                        one.member().equals(leader),
                        learners.contains(one.member())))
            .toList();
    if (targeted.isEmpty()) {
      throw new ClusterException(
          "target "
              + target.label()
              + " matches none of the reachable members: "
              + members.stream().map(Endpoint::member).collect(Collectors.joining(", "))
              + "; the leader is "
              + leader);
    }
    List<Endpoint> assigned = new ArrayList<>();
    for (int i = 0; i < conns; i++) {
      assigned.add(targeted.get(i % targeted.size()));
    }
    return assigned;
  }

  /** How many connections each member got: {@code m1=50}. */
  public static List<String> describe(List<Endpoint> assigned) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    assigned.forEach(endpoint -> counts.merge(endpoint.member(), 1, Integer::sum));
    return counts.entrySet().stream().map(e -> e.getKey() + "=" + e.getValue()).toList();
  }
}
