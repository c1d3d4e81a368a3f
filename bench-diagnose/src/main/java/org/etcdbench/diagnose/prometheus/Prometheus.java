package org.etcdbench.diagnose.prometheus;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Ascii;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.etcdbench.core.access.TlsMaterial;

/** A client of the query API of Prometheus, as its "HTTP API" page describes it. Thread-safe. */
public final class Prometheus {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
  private static final int MAX_REPLY_BYTES = 32 << 20;
  private static final int MAX_QUOTED_CHARS = 200;

  /** With these, a proxy gives up on one query or limits its rate. */
  private static final Set<Integer> OVERLOADED = Set.of(408, 413, 414, 429, 500, 502, 503, 504);

  private static final JsonMapper MAPPER = new JsonMapper();

  private final URI url;
  private final RequestHeaders headers;
  private final SSLSocketFactory sockets;
  private final Set<String> warnings = new ConcurrentSkipListSet<>();

  /** The server works, but did not run this query. */
  static final class QueryException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String errorType;

    private QueryException(String message, String errorType) {
      super(message);
      this.errorType = errorType;
    }

    /** Whether the query is malformed, and not just too large. */
    boolean isInvalid() {
      return errorType.equals("bad_data");
    }
  }

  /**
   * Creates a client. It follows no redirect, so the headers go only to this URL.
   *
   * @param url the base URL, with any path prefix
   * @throws IllegalArgumentException if the URL is malformed
   */
  public Prometheus(String url, RequestHeaders headers, TlsMaterial tls) {
    this.url = baseUrl(url);
    this.headers = headers;
    this.sockets = tls.sslContext().getSocketFactory();
  }

  private static URI baseUrl(String text) {
    if (!text.matches("https?://[^\\s@?#/]+(?:/[^\\s?#]*)?")) {
      // the text may hold a password
      throw new IllegalArgumentException(
          "must be a URL like https://prometheus.example.org:9090, without a query or a user; for a password, use --prometheus-header-file");
    }
    return URI.create(text.replaceFirst("(?:/graph|/query|/api/v1)?/*$", "") + "/");
  }

  /** The base URL, which has no credentials. */
  public URI url() {
    return url;
  }

  /** The warnings of all replies, such as that a store did not respond. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Runs a query at one time, and returns its series. */
  JsonNode at(Instant time, String query) throws IOException, InterruptedException {
    return ask("query", Map.of("query", query, "time", time.toString()));
  }

  /** Runs a query at each point, and returns its series. */
  JsonNode range(TimeGrid grid, String query) throws IOException, InterruptedException {
    return ask("query_range", grid.range(query));
  }

  private JsonNode ask(String endpoint, Map<String, String> parameters)
      throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    HttpURLConnection http =
        (HttpURLConnection)
            url.resolve("api/v1/" + endpoint + "?" + form(parameters)).toURL().openConnection();
    if (http instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(sockets);
    }
    http.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
    http.setReadTimeout((int) TIMEOUT.toMillis());
    http.setInstanceFollowRedirects(false);
    headers.values().forEach(http::setRequestProperty);
    http.connect();
    try {
      int status = http.getResponseCode();
      return result(status, body(http, status));
    } catch (SocketTimeoutException e) {
      throw new QueryException("no reply within " + TIMEOUT.toMinutes() + " minutes", "timeout");
    }
  }

  private JsonNode result(int status, byte[] body) throws IOException {
    JsonNode reply = parse(body);
    boolean refused =
        status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN;
    if (reply.has("errorType") && !refused) {
      throw new QueryException(reply.path("error").asText(), reply.path("errorType").asText());
    }
    if (!reply.path("status").asText().equals("success")) {
      String failure = "HTTP status " + status + quoted(body);
      if (OVERLOADED.contains(status)) {
        throw new QueryException(failure, "unavailable");
      }
      throw new IOException(
          failure
              + (refused
                  ? "; give a valid token with --prometheus-token-file, or a password or tenant with --prometheus-header-file"
                  : ", without a reply of the query API; check the URL and its path"));
    }
    reply.path("warnings").forEach(warning -> warnings.add(warning.asText()));
    if (reply.path("isPartial").asBoolean()) {
      warnings.add("A reply was partial, because some storage nodes did not respond.");
    }
    return reply.at("/data/result");
  }

  /** The first line of an error page that has text, without any secret that it repeats. */
  private String quoted(byte[] body) {
    String start = new String(body, 0, Math.min(body.length, 1 << 16), StandardCharsets.UTF_8);
    return headers
        .hiddenIn(start)
        .lines()
        .map(line -> line.replaceAll("<[^<>]{0,200}>|\\p{Cc}", " ").strip())
        .filter(line -> !line.isEmpty())
        .findFirst()
        .map(line -> " (" + Ascii.truncate(line, MAX_QUOTED_CHARS, "...") + ")")
        .orElse("");
  }

  private static String form(Map<String, String> parameters) {
    return parameters.entrySet().stream()
        .map(one -> one.getKey() + "=" + URLEncoder.encode(one.getValue(), StandardCharsets.UTF_8))
        .collect(Collectors.joining("&"));
  }

  private static byte[] body(HttpURLConnection http, int status) throws IOException {
    try (InputStream in =
        status < HttpURLConnection.HTTP_BAD_REQUEST
            ? http.getInputStream()
            : http.getErrorStream()) {
      byte[] body = in == null ? new byte[0] : in.readNBytes(MAX_REPLY_BYTES + 1);
      if (body.length > MAX_REPLY_BYTES) {
        throw new IOException("a reply is larger than 32 MiB; select one cluster with --selector");
      }
      return body;
    }
  }

  private static JsonNode parse(byte[] body) throws IOException {
    try {
      return MAPPER.readTree(body);
    } catch (JsonProcessingException e) {
      return MAPPER.missingNode();
    }
  }
}
