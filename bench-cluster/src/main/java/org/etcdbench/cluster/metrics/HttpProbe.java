package org.etcdbench.cluster.metrics;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether a member's client URL serves HTTP as well as gRPC. */
public final class HttpProbe {
  private static final Logger log = LoggerFactory.getLogger(HttpProbe.class);

  private HttpProbe() {}

  /**
   * Whether the URL serves HTTP. Sends a request only if metrics were scraped from another URL.
   *
   * @param scraped the metrics that were read during the run
   */
  public static boolean servesHttp(
      URI clientUrl, List<MemberMetrics> scraped, Access access, Time time) {
    Optional<MemberMetrics> atClientUrl =
        scraped.stream().filter(one -> one.url().startsWith(clientUrl + "/")).findFirst();
    if (atClientUrl.isPresent()) {
      return atClientUrl.get().scrapes() > 0;
    }
    PageClient client = new PageClient(time, MemberLink.ASKED, access.tls().sslContext());
    try {
      return !client.fetch(clientUrl.resolve("/version")).get().text().isEmpty();
    } catch (ExecutionException | IOException e) {
      log.debug("no HTTP at {}", clientUrl, e);
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
