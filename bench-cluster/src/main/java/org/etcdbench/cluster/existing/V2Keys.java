package org.etcdbench.cluster.existing;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.cluster.metrics.PageClient;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;

/** Looks for keys of the v2 API, which members serve over HTTP if they have {@code --enable-v2}. */
final class V2Keys {
  private V2Keys() {}

  /** The v2 API was removed in etcd 3.6. */
  static boolean mayExistIn(String version) {
    return Stream.of("3.3", "3.4", "3.5").anyMatch(one -> new VersionPrefix(one).matches(version));
  }

  /**
   * Lists the top directory at each client URL.
   *
   * @throws ClusterException if a member does not tell in time, or does not permit it
   */
  static boolean existAt(List<URI> urls, Access access, Time time)
      throws ClusterException, InterruptedException {
    PageClient client = new PageClient(time, MemberLink.ASKED, access.tls().sslContext());
    for (URI url : urls) {
      try {
        PageClient.Response response = client.fetch(url.resolve("/v2/keys/")).get();
        if (response.status() != HttpURLConnection.HTTP_NOT_FOUND) {
          return !new ObjectMapper().readTree(response.bytes()).at("/node/nodes").isEmpty();
        }
      } catch (ExecutionException e) {
        // any other failure means that the URL serves only gRPC
        if (e.getCause() instanceof TimeoutException
            || e.getCause() instanceof SocketTimeoutException) {
          throw new ClusterException("cannot list the v2 keys at " + url + ": no response", e);
        }
      } catch (IOException e) {
        throw new ClusterException("cannot list the v2 keys at " + url + ": " + e.getMessage(), e);
      }
    }
    return false;
  }
}
