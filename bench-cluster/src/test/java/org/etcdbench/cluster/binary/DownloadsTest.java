package org.etcdbench.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.cluster.grpc.Certificates;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads from a server on loopback, with and without a proxy on loopback. */
class DownloadsTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private HttpServer server;
  private HttpServer proxy;
  private URI file;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(ANY_PORT, 0);
    server.createContext("/", exchange -> answer(exchange, 200, "direct"));
    server.start();
    file = URI.create("http://" + address(server) + "/file");
    proxy = HttpServer.create(ANY_PORT, 0);
    proxy.createContext("/", DownloadsTest::answerAsProxy);
    proxy.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
    proxy.stop(0);
  }

  @Test
  void logsInToTheProxyWithTheDecodedCredentials() throws Exception {
    assertThat(fetch(file, Map.of("http_proxy", "http://me:s%40cret+@" + address(proxy))))
        .isEqualTo("proxied " + file);
  }

  @Test
  void goesDirectlyToAHostInNoProxy() throws Exception {
    assertThat(fetch(file, Map.of("http_proxy", address(proxy), "no_proxy", "127.0.0.1")))
        .isEqualTo("direct");
  }

  @Test
  void namesTheProxyButNotTheCredentialsThatItRejects() {
    assertThatThrownBy(() -> fetch(file, Map.of("http_proxy", "alice:wrong@" + address(proxy))))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining(" through the proxy " + address(proxy) + " (http_proxy) ")
        .hasMessageContaining("authentication")
        .hasMessageNotContainingAny("alice", "wrong");
  }

  @Test
  void aMalformedVariableFailsTheDownload() {
    assertThatThrownBy(() -> fetch(file, Map.of("http_proxy", "socks5://" + address(proxy))))
        .isInstanceOf(UnavailableException.class)
        .hasMessageStartingWith("http_proxy must have the form");
  }

  @Test
  void asksTheProxyForATunnelToAnHttpsServer() throws Exception {
    try (ServerSocket tunnel = new ServerSocket(0, 1, ANY_PORT.getAddress())) {
      CompletableFuture<String> request =
          CompletableFuture.supplyAsync(() -> refuse(tunnel)).thenApply(first -> refuse(tunnel));
      URI secure = URI.create("https://" + address(server) + "/file");

      assertThatThrownBy(
              () -> fetch(secure, Map.of("HTTPS_PROXY", "127.0.0.1:" + tunnel.getLocalPort())))
          .hasMessageContainingAll("(HTTPS_PROXY)", "403")
          .hasMessageNotContaining("trust store");
      assertThat(request.get()).isEqualTo("CONNECT " + address(server) + " HTTP/1.1");
    }
  }

  @Test
  void namesTheTrustStoreIfTheServerHasAPrivateCa() throws Exception {
    HttpsServer secure = HttpsServer.create(ANY_PORT, 0);
    secure.setHttpsConfigurator(new HttpsConfigurator(Certificates.shared().jdkServer()));
    secure.start();
    try {
      assertThatThrownBy(() -> fetch(URI.create("https://" + address(secure) + "/file"), Map.of()))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("trust store");
    } finally {
      secure.stop(0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"503", "cut"})
  void theSecondAttemptReplacesWhatTheFirstWrote(String failure, @TempDir Path directory)
      throws Exception {
    AtomicInteger requests = serve(failure, "200");
    Path target = directory.resolve("file");

    new Downloads(new DownloadProxies(Map.of(), new Properties()))
        .file(file.resolve("/unreliable"), target, LIMIT);

    assertThat(target).hasContent("ok");
    assertThat(requests).hasValue(2);
  }

  @ParameterizedTest
  @CsvSource({"503, 2", "cut, 2", "404, 1"})
  void aLastingFailureIsRetriedOnceUnlessTheFileIsMissing(String failure, int attempts) {
    AtomicInteger requests = serve(failure, failure, "200");

    assertThatThrownBy(() -> fetch(file.resolve("/unreliable"), Map.of()))
        .isInstanceOf(UnavailableException.class);
    assertThat(requests).hasValue(attempts);
  }

  /** Answers with these status codes in turn; "cut" ends a response early. Counts the requests. */
  private AtomicInteger serve(String... answers) {
    AtomicInteger requests = new AtomicInteger();
    server.createContext(
        "/unreliable",
        exchange -> {
          String answer = answers[requests.getAndIncrement()];
          if (answer.equals("cut")) {
            exchange.sendResponseHeaders(200, 1000);
            exchange.getResponseBody().write(bytes("the first few bytes"));
            exchange.getResponseBody().flush();
            throw new IOException("makes the server close the connection");
          }
          answer(exchange, Integer.parseInt(answer), answer.equals("200") ? "ok" : "an error page");
        });
    return requests;
  }

  /** Answers one request with 403, and returns its first line. */
  private static String refuse(ServerSocket tunnel) {
    try (Socket client = tunnel.accept()) {
      List<String> head =
          new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
              .lines()
              .takeWhile(line -> !line.isEmpty())
              .toList();
      client.getOutputStream().write(bytes("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n"));
      return head.get(0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void answerAsProxy(HttpExchange exchange) throws IOException {
    String expected = "Basic " + Base64.getEncoder().encodeToString(bytes("me:s@cret+"));
    if (expected.equals(exchange.getRequestHeaders().getFirst("Proxy-Authorization"))) {
      answer(exchange, 200, "proxied " + exchange.getRequestURI());
    } else {
      exchange.getResponseHeaders().set("Proxy-Authenticate", "Basic realm=\"test\"");
      answer(exchange, 407, "log in");
    }
  }

  private static void answer(HttpExchange exchange, int status, String text) throws IOException {
    exchange.sendResponseHeaders(status, bytes(text).length);
    exchange.getResponseBody().write(bytes(text));
    exchange.close();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String address(HttpServer server) {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private static String fetch(URI url, Map<String, String> environment) throws Exception {
    return new Downloads(new DownloadProxies(environment, new Properties())).text(url, LIMIT);
  }
}
