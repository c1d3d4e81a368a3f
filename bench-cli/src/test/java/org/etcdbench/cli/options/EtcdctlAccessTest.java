package org.etcdbench.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.access.Tls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdctlAccessTest {
  private static final String HTTPS = "https://etcd.example.org:2379";
  private static final String HTTP = "http://etcd.example.org:2379";
  private static final Map<String, String> FILES =
      Map.of("ETCDCTL_CACERT", "ca", "ETCDCTL_CERT", "cert", "ETCDCTL_KEY", "key");

  private static EtcdctlAccess to(String url, Map<String, String> environment) {
    return new EtcdctlAccess(new EtcdctlVariables(environment), List.of(URI.create(url)));
  }

  @Test
  void usesAndAnnouncesOnlyTheFilesThatNoOptionSpecifies() {
    EtcdctlAccess access = to(HTTPS, FILES);

    assertThat(access.complete(new Tls(Path.of("mine"), null, null, false, null)))
        .isEqualTo(new Tls(Path.of("mine"), Path.of("cert"), Path.of("key"), false, null));
    assertThat(access.announcement()).containsExactly("Using ETCDCTL_CERT=cert, ETCDCTL_KEY=key");
  }

  @Test
  void ignoresFilesForHttpEndpointsAndEmptyVariables() {
    assertThat(to(HTTP, FILES).complete(Tls.DEFAULT)).isEqualTo(Tls.DEFAULT);
    assertThat(to(HTTPS, Map.of("ETCDCTL_CACERT", "")).complete(Tls.DEFAULT))
        .isEqualTo(Tls.DEFAULT);
  }

  @Test
  void skipsVerificationUnlessAnOptionNamesAnAuthority() {
    Map<String, String> skip =
        Map.of("ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "1", "ETCDCTL_CACERT", "ca");
    Tls verified = new Tls(Path.of("mine"), null, null, false, null);

    assertThat(to(HTTPS, skip).complete(Tls.DEFAULT))
        .isEqualTo(new Tls(null, null, null, true, null));
    assertThat(to(HTTPS, skip).complete(verified)).isEqualTo(verified);
  }

  @Test
  void splitsTheUserAtTheFirstColonAndAnnouncesNoPassword() {
    EtcdctlAccess access = to(HTTP, Map.of("ETCDCTL_USER", "bench:se:cret"));

    assertThat(access.user()).contains("bench");
    assertThat(access.password("bench")).contains("se:cret");
    assertThat(access.password("other")).isEmpty();
    assertThat(access.announcement())
        .containsExactly("Using ETCDCTL_USER=bench, the password in ETCDCTL_USER");
  }

  @Test
  void neverSendsThePasswordOfATlsClusterInPlainText() {
    Map<String, String> environment =
        Map.of("ETCDCTL_ENDPOINTS", HTTPS, "ETCDCTL_USER", "bench", "ETCDCTL_PASSWORD", "secret");

    assertThat(to(HTTPS, environment).password("bench")).contains("secret");
    assertThat(to(HTTP, environment).password("bench")).isEmpty();
    assertThat(to(HTTP, environment).user()).isEmpty();
  }

  @Test
  void selectsTlsOnlyForEndpointsThatTheVariablesDescribe() {
    EtcdctlVariables variables =
        new EtcdctlVariables(
            Map.of("ETCDCTL_ENDPOINTS", "a:1, https://b:1", "ETCDCTL_CACERT", "ca"));

    assertThat(Stream.of("a:1", "b:1", "c:1").filter(variables::secures))
        .containsExactly("a:1", "b:1");
    assertThat(new EtcdctlVariables(Map.of("ETCDCTL_INSECURE_TRANSPORT", "false")).secures("c:1"))
        .isTrue();
    assertThat(new EtcdctlVariables(Map.of()).secures("c:1")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "ETCDCTL_CERT, cert, ETCDCTL_CERT and ETCDCTL_KEY must be set together",
    "ETCDCTL_INSECURE_SKIP_TLS_VERIFY, yes, ETCDCTL_INSECURE_SKIP_TLS_VERIFY must be true or false"
  })
  void namesTheVariableThatIsWrong(String name, String value, String message) {
    assertThatThrownBy(() -> to(HTTPS, Map.of(name, value)).complete(Tls.DEFAULT))
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith(message);
  }
}
