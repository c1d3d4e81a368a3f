package org.etcdbench.jmh.paired;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts failed Put and Range calls in a member's metrics, because a client that checks only the
 * HTTP status cannot see gRPC errors.
 */
final class HandledCalls {
  /** Canceled is normal: a stopping client cancels its in-flight requests. */
  private static final Set<String> GOOD = Set.of("OK", "Canceled");

  private static final Pattern LINE =
      Pattern.compile(
          "^grpc_server_handled_total\\{grpc_code=\"(\\w+)\",grpc_method=\"(?:Put|Range)\","
              + "grpc_service=\"etcdserverpb\\.KV\",[^}]*\\} (\\S+)$",
          Pattern.MULTILINE);

  private final HttpClient http =
      HttpClient.newBuilder()
          .sslContext(RunningMembers.UNVERIFIED.tls().sslContext())
          .connectTimeout(Duration.ofSeconds(5))
          .build();

  /** Returns the number of failed calls since the member started. */
  long bad(URI member) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(member.resolve("/metrics")).timeout(Duration.ofSeconds(10)).build();
    return bad(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
  }

  /** Counts the failed calls in Prometheus metrics text. */
  static long bad(String metrics) throws IOException {
    long bad = 0;
    boolean any = false;
    for (Matcher line = LINE.matcher(metrics); line.find(); ) {
      any = true;
      bad += GOOD.contains(line.group(1)) ? 0 : (long) Double.parseDouble(line.group(2));
    }
    if (!any) {
      throw new IOException("the member reports no status codes for Put and Range");
    }
    return bad;
  }
}
