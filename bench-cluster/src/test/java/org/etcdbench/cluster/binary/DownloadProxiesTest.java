package org.etcdbench.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DownloadProxiesTest {
  private static final URI HTTPS = URI.create("https://files.example.org/etcd");
  private static final URI HTTP = URI.create("http://files.example.org/etcd");

  private final Properties properties = new Properties();

  @ParameterizedTest
  @CsvSource({
    "http://proxy:3128/, proxy:3128",
    "proxy:3128, proxy:3128",
    "HTTP://my_proxy, my_proxy:1080",
    "http://[::1]:8080, [::1]:8080",
    "http://user:p@ss/w:rd@proxy:3128, proxy:3128",
  })
  void readsTheAddressAsCurlDoes(String value, String address) {
    assertThat(proxy(HTTPS, Map.of("https_proxy", value)))
        .hasValue("the proxy " + address + " (https_proxy)");
  }

  @Test
  void eachSchemeHasItsOwnVariableAndLowerCaseWins() {
    Map<String, String> all =
        Map.of("https_proxy", "a:1", "HTTPS_PROXY", "b:2", "http_proxy", "c:3");
    Map<String, String> upper =
        Map.of("https_proxy", "", "HTTPS_PROXY", "b:2", "HTTP_PROXY", "d:4");

    assertThat(proxy(HTTPS, all)).hasValue("the proxy a:1 (https_proxy)");
    assertThat(proxy(HTTP, all)).hasValue("the proxy c:3 (http_proxy)");
    assertThat(proxy(HTTPS, upper)).hasValue("the proxy b:2 (HTTPS_PROXY)");
    assertThat(proxy(HTTP, upper)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "* | true",
        "files.example.org | true",
        "localhost, Example.ORG | true",
        ".example.org. | true",
        "ample.org | false",
        "www.files.example.org,, | false",
      })
  void noProxyExcludesAHostAndItsSubdomains(String list, boolean direct) {
    for (String name : List.of("no_proxy", "NO_PROXY")) {
      assertThat(proxy(HTTPS, Map.of("https_proxy", "a:1", name, list)).isEmpty())
          .isEqualTo(direct);
    }
  }

  @Test
  void javaPropertiesTakePrecedence() {
    properties.setProperty("https.proxyHost", "other");

    assertThat(proxy(HTTPS, Map.of("https_proxy", "a:1"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "socks5://me:secret@proxy:1080",
        "https://me:secret@proxy",
        "http://me:secret@proxy:99999",
        "http://me:secret%zz@proxy",
        "http://me:secret"
      })
  void refusesAnUnusableValueWithoutQuotingIt(String value) {
    assertThatThrownBy(() -> proxy(HTTPS, Map.of("https_proxy", value)))
        .hasMessageStartingWith("https_proxy must have the form http://")
        .hasMessageNotContaining("secret")
        .hasNoCause();
  }

  @Test
  void hidesThePasswordInTheErrorOfAnotherProgram(@TempDir Path dir) {
    Commands commands = new Commands(Map.of("http_proxy", "http://me:secret@proxy:3128"));
    List<String> command = List.of("/bin/sh", "-c", "echo E: bad proxy $http_proxy; exit 1");

    assertThatThrownBy(() -> commands.run(Duration.ofSeconds(20), dir, command))
        .hasMessageContaining("E: bad proxy")
        .hasMessageNotContaining("secret");
  }

  private Optional<String> proxy(URI url, Map<String, String> environment) {
    return new DownloadProxies(environment, properties).forUrl(url).map(ProxyVariable::toString);
  }
}
