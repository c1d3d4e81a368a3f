package org.etcdbench.core.diagnosis.internal.evidence;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  private static final JsonMapper MAPPER = new JsonMapper();

  private final URI url;
  private final Optional<String> token;
  private final SSLSocketFactory sockets;
  private final Set<String> warnings = new ConcurrentSkipListSet<>();

  /** The server works, but did not run this query. */
  static final class QueryException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String errorType;

    private QueryException(JsonNode reply) {
      super(reply.path("error").asText());
      this.errorType = reply.path("errorType").asText();
    }

    /** Whether the query is malformed, and not just too large. */
    boolean isInvalid() {
      return errorType.equals("bad_data");
    }
  }

  /**
   * Creates a client. It follows no redirect, so the token goes only to this URL.
   *
   * @param url the base URL, with any path prefix
   * @throws IllegalArgumentException if the URL or the token is malformed
   */
  public Prometheus(String url, Optional<String> token, TlsMaterial tls) {
    this.url = baseUrl(url);
    if (token.filter(text -> !text.matches("[!-~]+")).isPresent()) {
      throw new IllegalArgumentException("the token file must hold one line, with only the token");
    }
    this.token = token;
    this.sockets = tls.sslContext().getSocketFactory();
  }

  private static URI baseUrl(String text) {
    if (!text.matches("https?://[^\\s@?#/]+(?:/[^\\s?#]*)?")) {
      // the text may hold a password
      throw new IllegalArgumentException(
          "must be a URL like https://prometheus.example.org:9090, without a user or a query");
    }
    return URI.create(text.replaceFirst("(?:/graph|/query|/api/v1)?/*$", "") + "/");
  }

  /** The base URL, which has no credentials. */
  public URI url() {
    return url;
  }

  /** The warnings of all replies, such as that a store did not respond. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Runs a query, and returns its series.
   *
   * @param endpoint {@code query} or {@code query_range}
   */
  JsonNode ask(String endpoint, Map<String, String> parameters)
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
    token.ifPresent(text -> http.setRequestProperty("Authorization", "Bearer " + text));
    int status = http.getResponseCode();
    JsonNode reply = reply(http, status);
    if (reply.has("errorType")) {
      throw new QueryException(reply);
    }
    if (!reply.path("status").asText().equals("success")) {
      throw new IOException(failure(status));
    }
    reply.path("warnings").forEach(warning -> warnings.add(warning.asText()));
    return reply.at("/data/result");
  }

  private static String form(Map<String, String> parameters) {
    return parameters.entrySet().stream()
        .map(one -> one.getKey() + "=" + URLEncoder.encode(one.getValue(), StandardCharsets.UTF_8))
        .collect(Collectors.joining("&"));
  }

  private static JsonNode reply(HttpURLConnection http, int status) throws IOException {
    try (InputStream in =
        status < HttpURLConnection.HTTP_BAD_REQUEST
            ? http.getInputStream()
            : http.getErrorStream()) {
      byte[] body = in == null ? new byte[0] : in.readNBytes(MAX_REPLY_BYTES + 1);
      if (body.length > MAX_REPLY_BYTES) {
        throw new IOException("a reply is larger than 32 MiB; select one cluster with --selector");
      }
      return MAPPER.readTree(body);
    } catch (JsonProcessingException e) {
      return MAPPER.missingNode();
    }
  }

  private static String failure(int status) {
    return "HTTP status "
        + status
        + (status == HttpURLConnection.HTTP_UNAUTHORIZED
                || status == HttpURLConnection.HTTP_FORBIDDEN
            ? "; give a valid token with --prometheus-token-file"
            : ", without a reply of the query API; check the URL and its path");
  }
}
