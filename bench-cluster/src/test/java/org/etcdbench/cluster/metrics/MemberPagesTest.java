package org.etcdbench.cluster.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberPagesTest {
  private static final List<String> NAMES = List.of("alpha", "beta", "gamma");
  private static final Map<String, String> IDS = Map.of("alpha", "a1", "beta", "b2", "gamma", "c3");

  private HttpServer server;
  private int pages;

  @BeforeEach
  void startTheServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
  }

  @AfterEach
  void stopTheServer() {
    server.stop(0);
  }

  private static String page(String... ids) {
    return "# HELP etcd_server_id Server or member ID in hexadecimal format.\netcd_server_quota_backend_bytes 2e+09\n"
        + Arrays.stream(ids)
            .map(id -> "etcd_server_id{server_id=\"" + id + "\"} 1\n")
            .collect(Collectors.joining());
  }

  /** A URL that responds with status 404. */
  private URI missing() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/page" + pages++);
  }

  private URI serving(Supplier<String> page) {
    URI url = missing();
    server.createContext(
        url.getPath(),
        exchange -> {
          byte[] body = page.get().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    return url;
  }

  private URI of(String... ids) {
    return serving(() -> page(ids));
  }

  private static MemberPages match(URI... urls) throws Exception {
    List<MetricsTarget> assumed =
        IntStream.range(0, urls.length)
            .mapToObj(i -> new MetricsTarget(NAMES.get(i), urls[i], null))
            .toList();
    return MemberPages.match(assumed, Map.of(), IDS, Access.OPEN, Time.SYSTEM);
  }

  @Test
  void pagesInAnotherOrderGoToTheirMembers() throws Exception {
    URI alpha = of("a1");
    URI beta = of("b2");
    URI gamma = of("c3");

    MemberPages matched = match(beta, gamma, alpha);

    assertThat(matched.targets())
        .containsExactly(
            new MetricsTarget("alpha", alpha, "a1"),
            new MetricsTarget("beta", beta, "b2"),
            new MetricsTarget("gamma", gamma, "c3"));
    assertThat(matched.warnings()).isEmpty();
  }

  @Test
  void aUrlThatIsDownGoesToTheMemberThatIsLeft() throws Exception {
    URI down = missing();
    URI alpha = of("a1");
    URI beta = of("b2");

    assertThat(match(down, alpha, beta).targets())
        .extracting(MetricsTarget::url)
        .containsExactly(alpha, beta, down);
  }

  @Test
  void aPageWithoutAnIdKeepsItsPlaceWithAWarning() throws Exception {
    URI filtered = of();

    MemberPages matched = match(of("a1"), filtered);

    assertThat(matched.targets().get(1).url()).isEqualTo(filtered);
    assertThat(matched.warnings()).singleElement().asString().contains(filtered.toString(), "beta");
  }

  @Test
  void refusesAPageOfAnotherCluster() {
    assertThatThrownBy(() -> match(of("a1"), of("ff")))
        .isInstanceOf(ForeignPageException.class)
        .hasMessageContaining("another cluster (member ID ff)");
  }

  @Test
  void refusesAPageOfAMemberWithoutAnEndpoint() {
    assertThatThrownBy(() -> match(of("c3")))
        .isInstanceOf(ForeignPageException.class)
        .hasMessageContainingAll("gamma", "alpha");
  }

  @Test
  void refusesTwoPagesOfOneMember() {
    assertThatThrownBy(() -> match(of("b2"), of("b2")))
        .isInstanceOf(ForeignPageException.class)
        .hasMessageContainingAll("beta", "/page0", "/page1");
  }

  @Test
  void refusesAPageThatCombinesMembers() {
    assertThatThrownBy(() -> match(of("a1", "b2")))
        .isInstanceOf(ForeignPageException.class)
        .hasMessageContaining("2 members");
  }

  @Test
  void noReaderUsesAUrlOnceItServesAnotherMember() throws Exception {
    AtomicReference<String> id = new AtomicReference<>("a1");
    MemberPages matched = match(serving(() -> page(id.get())));
    Endpoint alpha =
        new Endpoint("alpha", URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    MemberFacts facts = matched.facts(OptionalLong.empty(), Access.OPEN, Time.SYSTEM);
    assertThat(facts.of(alpha).orElseThrow().quotaBytes()).hasValue(2_000_000_000L);

    id.set("b2");
    Scraper scraper = new Scraper(Time.SYSTEM, matched.targets(), Access.OPEN.tls().sslContext());

    assertThat(facts.of(alpha)).isEmpty();
    assertThat(scraper.scrape()).isFalse();
    assertThat(scraper.metrics()).extracting(MemberMetrics::scrapes).containsExactly(0);
    assertThatThrownBy(() -> new LifetimeReader(Access.OPEN, Time.SYSTEM).read(matched.of(alpha)))
        .hasMessageContaining("b2 instead of a1");
  }
}
