package org.etcdbench.cluster.binary;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.base.Throwables;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Fetches files over HTTP, bounded in time. A failed connection or a server error is retried once.
 * A timeout is not, because that would double the wait on a machine behind a firewall.
 */
final class Downloads {
  private static final int ATTEMPTS = 2;
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(15);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

  private final DownloadProxies proxies;

  Downloads(DownloadProxies proxies) {
    this.proxies = proxies;
  }

  /** Fetches a short text. */
  String text(URI uri, Duration limit) throws UnavailableException, InterruptedException {
    return fetch(uri, limit, BodyHandlers.ofString(StandardCharsets.UTF_8));
  }

  /** Fetches a file's content into a file. */
  void file(URI uri, Path target, Duration limit)
      throws UnavailableException, InterruptedException {
    fetch(uri, limit, BodyHandlers.ofFile(target, CREATE, WRITE, TRUNCATE_EXISTING));
  }

  private <T> T fetch(URI uri, Duration limit, BodyHandler<T> handler)
      throws UnavailableException, InterruptedException {
    String source = uri + route(uri);
    HttpClient client =
        HttpClient.newBuilder()
            .followRedirects(HttpClient.Redirect.NORMAL)
            .connectTimeout(CONNECT_LIMIT)
            .proxy(proxies)
            .authenticator(proxies.authenticator())
            .build();
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(ANSWER_LIMIT).build();
    for (int attempt = 1; ; attempt++) {
      boolean last = attempt == ATTEMPTS;
      // the request timeout covers only the headers, so the body needs its own
      CompletableFuture<HttpResponse<T>> answer = client.sendAsync(request, handler);
      try {
        HttpResponse<T> response = answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        if (last || response.statusCode() < 500) {
          return body(response, source);
        }
      } catch (ExecutionException e) {
        if (last || e.getCause() instanceof HttpTimeoutException) {
          throw new UnavailableException(
              source + " cannot be fetched: " + e.getCause() + trustAdvice(e), e);
        }
      } catch (TimeoutException e) {
        throw new UnavailableException(
            source + " could not be downloaded within " + limit.toSeconds() + " s", e);
      } finally {
        answer.cancel(true);
      }
    }
  }

  /** Java ignores SSL_CERT_FILE and the other variables that give curl a private CA. */
  private static String trustAdvice(ExecutionException failure) {
    return Throwables.getCausalChain(failure).stream()
            .anyMatch(CertificateException.class::isInstance)
        ? "; if your network uses a private CA, add it to Java's trust store, as"
            + " docs/guides/install.md describes"
        : "";
  }

  private static <T> T body(HttpResponse<T> response, String source) throws UnavailableException {
    if (response.statusCode() == 407) {
      throw new UnavailableException(
          source
              + " returned HTTP 407; only Basic proxy authentication is supported, and the Java"
              + " property jdk.http.auth.tunneling.disabledSchemes must not list it");
    }
    if (response.statusCode() != 200) {
      throw new UnavailableException(source + " returned HTTP " + response.statusCode());
    }
    return response.body();
  }

  private String route(URI uri) throws UnavailableException {
    try {
      return proxies.forUrl(uri).map(proxy -> " through " + proxy).orElse("");
    } catch (IllegalArgumentException e) {
      throw new UnavailableException(String.valueOf(e.getMessage()), e);
    }
  }
}
