package org.etcdbench.diagnose.capture;

import io.grpc.ManagedChannel;
import java.util.function.Function;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberLinks;

/** Makes blocking calls to one member. */
record BlockingMemberCall(MemberLinks member) {

  /**
   * Runs the call and returns its response.
   *
   * @param what the action, to complete the message "cannot …"
   * @throws org.etcdbench.cluster.NotPermittedException if the user lacks permission
   * @throws ClusterException if the call fails or times out
   */
  <T> T ask(String what, Function<ManagedChannel, T> call)
      throws ClusterException, InterruptedException {
    return member.first(what, link -> link.blocking(call));
  }
}
