package org.etcdbench.core.cluster.reading;

import io.grpc.ManagedChannel;
import java.util.function.Function;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.MemberLinks;

/** Makes blocking calls to one member. */
record BlockingMemberCall(MemberLinks member) {

  /**
   * Runs the call and returns its response.
   *
   * @param what the action, to complete the message "cannot …"
   * @throws org.etcdbench.core.cluster.NotPermittedException if the user lacks permission
   * @throws ClusterException if the call fails or times out
   */
  <T> T ask(String what, Function<ManagedChannel, T> call)
      throws ClusterException, InterruptedException {
    return member.first(what, link -> link.blocking(call));
  }
}
