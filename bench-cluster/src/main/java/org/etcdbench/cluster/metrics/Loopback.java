package org.etcdbench.cluster.metrics;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;

/** Recognizes local members by their URLs. */
final class Loopback {
  private Loopback() {}

  /** Whether the URL's host is a loopback address or {@code localhost}, without a DNS query. */
  static boolean is(URI url) {
    try {
      String host = url.getHost();
      boolean known = host.startsWith("127.") || host.equals("localhost") || host.equals("[::1]");
      return known && InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
