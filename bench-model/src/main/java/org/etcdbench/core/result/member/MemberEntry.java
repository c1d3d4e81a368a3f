package org.etcdbench.core.result.member;

import java.util.List;
import java.util.Objects;

/**
 * An entry of the cluster's member list.
 *
 * @param id the hexadecimal member ID, as etcdctl prints it
 * @param name empty if the member has not started yet
 * @param clientUrls the advertised client URLs; empty if the member has not started yet
 */
public record MemberEntry(
    String id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {

  public MemberEntry {
    Objects.requireNonNull(id, "id is null");
    Objects.requireNonNull(name, "name is null");
    peerUrls = List.copyOf(peerUrls);
    clientUrls = List.copyOf(clientUrls);
  }

  /** Returns whether the member has ever started, which is when it publishes its name. */
  public boolean started() {
    return !name.isEmpty();
  }

  /** Whether it is an {@code etcd grpc-proxy}, which lists itself as a member without an ID. */
  public boolean proxy() {
    return id.equals("0");
  }
}
