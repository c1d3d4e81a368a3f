package org.etcdbench.cluster;

import io.etcd.jetcd.api.ResponseHeader;
import java.util.Optional;

/**
 * The member that sent a response, which may differ from the one expected at the URL. Both IDs are
 * hexadecimal, as etcdctl prints them.
 */
public record Responder(String clusterId, String memberId) {

  /** Returns empty if the header has no member ID, as with defragmentation and some proxies. */
  static Optional<Responder> of(ResponseHeader header) {
    return header.getMemberId() == 0
        ? Optional.empty()
        : Optional.of(
            new Responder(
                Long.toHexString(header.getClusterId()), Long.toHexString(header.getMemberId())));
  }
}
