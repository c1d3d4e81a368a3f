package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.etcdbench.cli.DiagnoseCommandTest.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mock stands in for replies that a real server rarely gives. */
class PrometheusRepliesTest {
  private static final String EMPTY = "{\"status\":\"success\",%s\"data\":{\"result\":[]}}";

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final List<Headers> requests = new CopyOnWriteArrayList<>();

  @TempDir private Path directory;

  private record Reply(int status, String body) {}

  PrometheusRepliesTest() throws IOException {}

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  /** Starts the server, and returns its URL. */
  private String serve(Function<String, Reply> replies) {
    server.createContext(
        "/prefix/api/v1/",
        exchange -> {
          requests.add(exchange.getRequestHeaders());
          Reply reply = replies.apply(exchange.getRequestURI().getQuery());
          exchange.sendResponseHeaders(reply.status(), 0);
          try (OutputStream body = exchange.getResponseBody()) {
            body.write(reply.body().getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/prefix";
  }

  /** Serves one cluster without data, and this reply for its round trips. */
  private String serveForRoundTrips(Reply reply) {
    return serve(
        query ->
            query.contains("round_trip")
                ? reply
                : new Reply(
                    200,
                    query.contains("cluster_id")
                        ? "{\"status\":\"success\",\"data\":{\"result\":[{\"metric\":{\"job\":\"etcd\"}}]}}"
                        : EMPTY.formatted("")));
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          422 | {"status":"error","errorType":"execution","error":"too many samples"} | too many samples
          504 | <html><body><h1>504 Gateway Time-out</h1> | (504 Gateway Time-out)
          200 | {"status":"success","warnings":["store down"],"data":{"result":[]}} | store down
          200 | {"status":"success","isPartial":true,"data":{"result":[]}} | partial
          """)
  @QuickSystemTest
  void oneFailedOrPartialReplyIsMissingEvidence(int status, String body, String reason)
      throws IOException {
    JsonNode json = json("--prometheus", serveForRoundTrips(new Reply(status, body)));

    assertThat(json.path("status").asText()).isEqualTo("incomplete");
    assertThat(json.path("checked")).isEmpty();
    assertThat(json.path("notChecked").findValuesAsText("how"))
        .anyMatch(how -> how.contains(reason));
  }

  @Test
  void sendsTheTokenAndTheHeadersWithABoundedNumberOfQueries() throws IOException {
    json(
        "--prometheus",
        serveForRoundTrips(new Reply(200, EMPTY.formatted(""))),
        "--since",
        "365d",
        "--prometheus-token-file",
        file("token", "abc\r\n"),
        "--prometheus-header-file",
        file("headers", "# Mimir\r\nX-Scope-OrgID:  team-a \r\n\r\n"));

    assertThat(requests)
        .hasSize(29)
        .extracting(one -> one.getFirst("Authorization"), one -> one.getFirst("X-Scope-OrgID"))
        .containsOnly(tuple("Bearer abc", "team-a"));
  }

  @Test
  void aRefusalQuotesTheServerWithoutTheSecret() throws IOException {
    String url = serve(query -> new Reply(401, "no org id for Basic c2VjcmV0\nmore"));

    CliRun run =
        CliRun.runBare(
            "diagnose",
            "--prometheus",
            url,
            "--prometheus-header-file",
            file("headers", "Authorization: Basic c2VjcmV0"));

    assertThat(run.endsWith(ExitCode.FAILED).err())
        .contains("no org id", "--prometheus-header-file")
        .doesNotContain("c2VjcmV0", "more");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "user secret", "A: secret\nA: secret", "Host: secret"})
  void aMalformedHeaderFileIsRefusedWithoutItsValuesBeforeAnyQuery(String text) throws IOException {
    String url = serve(query -> new Reply(500, ""));

    CliRun run =
        CliRun.runBare(
            "diagnose", "--prometheus", url, "--prometheus-header-file", file("headers", text));

    assertThat(run.endsWith(ExitCode.USAGE).err())
        .contains("--prometheus-header-file")
        .doesNotContain("secret");
    assertThat(requests).isEmpty();
  }
}
