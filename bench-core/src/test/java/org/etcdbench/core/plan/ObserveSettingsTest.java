package org.etcdbench.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObserveSettingsTest {
  private final Map<String, URI> discovered = new LinkedHashMap<>();

  ObserveSettingsTest() {
    discovered.put("m1", URI.create("http://a:2379/metrics"));
    discovered.put("m2", URI.create("http://b:2379/metrics"));
  }

  private List<String> targets(String... urls) throws ClusterException {
    return new ObserveSettings(true, List.of(urls))
        .targets(discovered).stream().map(t -> t.member() + " " + t.url()).toList();
  }

  @Test
  void readsAtTheClientUrlsUnlessTold() throws ClusterException {
    assertThat(targets()).containsExactly("m1 http://a:2379/metrics", "m2 http://b:2379/metrics");
  }

  @Test
  void readsNothingIfNothingIsToBeRead() throws ClusterException {
    assertThat(new ObserveSettings(false, List.of("http://c:1", "http://d:1")).targets(discovered))
        .isEmpty();
  }

  @Test
  void takesUrlsInTheOrderOfTheMembers() throws ClusterException {
    assertThat(targets("http://c:1", "https://[::1]:2381/other?of=m2"))
        .containsExactly("m1 http://c:1/metrics", "m2 https://[::1]:2381/other?of=m2");
  }

  @Test
  void takesUrlsByName() throws ClusterException {
    assertThat(targets("m2=http://d:1/x?a=b"))
        .containsExactly("m1 http://a:2379/metrics", "m2 http://d:1/x?a=b");
    assertThat(targets("m2=http://d:1/", "m1=http://c:1"))
        .containsExactly("m1 http://c:1/metrics", "m2 http://d:1/metrics");
  }

  @Test
  void returnsTheMetricsUrlOfOneMember() {
    ObserveSettings named = new ObserveSettings(true, List.of("m2=http://d:1"));
    ObserveSettings inOrder = new ObserveSettings(true, List.of("http://c:1", "http://d:1/x"));

    assertThat(ObserveSettings.DEFAULT.urlOf("m1", 0)).isEmpty();
    assertThat(named.urlOf("m1", 0)).isEmpty();
    assertThat(named.urlOf("m2", 1)).contains(URI.create("http://d:1/metrics"));
    assertThat(inOrder.urlOf("m1", 0)).contains(URI.create("http://c:1/metrics"));
    assertThat(inOrder.urlOf("m2", 1)).contains(URI.create("http://d:1/x"));
    assertThat(inOrder.urlOf("m3", 2)).isEmpty();
  }

  @Test
  void refusesAnotherNumberThanThereAreMembers() {
    assertThatThrownBy(() -> targets("http://c:1"))
        .isInstanceOf(ClusterException.class)
        .hasMessage("metrics-urls must have one URL for each of the members [m1, m2], got: 1");
  }

  @Test
  void refusesAnUnknownMember() {
    assertThatThrownBy(() -> targets("m3=http://c:1"))
        .isInstanceOf(ClusterException.class)
        .hasMessage("metrics-urls lists unknown member m3; the members are [m1, m2]");
  }

  @Test
  void refusesAMemberTwice() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> targets("m1=http://c:1", "m1=http://d:1"))
        .withMessage("metrics-urls lists member m1 twice");
  }

  @Test
  void refusesNamesOfSomeOnly() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> targets("m1=http://c:1", "http://d:1"))
        .withMessageStartingWith(
            "metrics-urls must all have the same form, either URL or member=URL, got: ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "c:2379 | must start with http:// or https://",
        "//c:2379 | must start with http:// or https://",
        "ftp://c/ | must be of the form http://host:port/path",
        "http:// | http://",
        "http://c d/ | Illegal character",
        "m1=c | must start with http:// or https://",
      })
  void namesTheOptionOfAnInvalidUrl(String url, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> targets(url))
        .withMessageStartingWith("metrics-urls: ")
        .withMessageContaining(reason);
  }

  @Test
  void refusesAPasswordAndDoesNotRepeatIt() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> targets("m1=http://somebody:secret@c:1"))
        .withMessage(
            "metrics-urls: metrics URL must not contain a user name or password, got one for host c");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new MetricsTarget("m1", URI.create("http://:secret@c:1/"), null))
        .withMessageNotContaining("secret");
  }

  @Test
  void aUrlWithoutASchemeIsRefusedWithTheCorrectedUrl() {
    for (String text :
        List.of("127.0.0.1:2381", "m1=127.0.0.1:2381", "user:secret@127.0.0.1:2381")) {
      assertThatThrownBy(() -> new ObserveSettings(true, List.of(text)))
          .hasMessageEndingWith(" http://127.0.0.1:2381");
    }
  }
}
