package org.etcdbench.core.result;

import java.util.Objects;

/**
 * Independent client-side and server-side counts of the same requests.
 *
 * @param metric the key of the server's metric, without the status code label
 * @param client all requests sent since the first measured iteration began, even outside its window
 * @param server the total that the members counted in that time
 */
public record ServerCount(String metric, long client, long server) {

  public ServerCount {
    Objects.requireNonNull(metric, "metric is null");
    if (client < 0 || server < 0) {
      throw new IllegalArgumentException(
          "client and server must be >= 0, got: " + client + ", " + server);
    }
  }

  /** Returns the server count divided by the client count; NaN without requests. */
  public double ratio() {
    return client == 0 ? Double.NaN : (double) server / client;
  }
}
