package org.etcdbench.cluster;

import io.etcd.jetcd.api.MemberListResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Recognizes {@code etcd grpc-proxy}. It forwards status requests to a member, but responds to a
 * member list request with the proxies, which have no IDs (server/proxy/grpcproxy/cluster.go).
 */
public final class GrpcProxies {
  private GrpcProxies() {}

  /** Returns an error message for the first endpoint that is a proxy, if any. */
  public static Optional<String> among(MemberLinks endpoints) throws InterruptedException {
    List<Answer<MemberListResponse>> answers = endpoints.ask(MemberLink::members);
    return IntStream.range(0, answers.size())
        .filter(i -> listsProxies(answers.get(i)))
        .mapToObj(
            i ->
                endpoints.links().get(i).url()
                    + " is an etcd grpc-proxy, not a member; it hides the members and caches reads, so specify the members' own client URLs, which are in the proxy's --endpoints flag")
        .findFirst();
  }

  /**
   * Refuses endpoints that include a proxy.
   *
   * @throws ClusterException if they do
   */
  public static void refuse(MemberLinks endpoints) throws ClusterException {
    try {
      Optional<String> proxy = among(endpoints);
      if (proxy.isPresent()) {
        throw new ClusterException(proxy.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("interrupted while listing members", e);
    }
  }

  private static boolean listsProxies(Answer<MemberListResponse> answer) {
    return answer instanceof Answer.Given<MemberListResponse> given
        && given.value().getMembersList().stream().anyMatch(member -> member.getID() == 0);
  }
}
