package org.etcdbench.diagnose.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.util.KeyGroups;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeySetsTest {
  private final KeyGroups<KeySet> sets = KeySet.groups();

  private static byte[] bytes(String key) {
    return key.getBytes(StandardCharsets.UTF_8);
  }

  private String path(String key) {
    return sets.of(bytes(key)).path();
  }

  private String paths() {
    return sets.all().stream().map(KeySet::path).collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "/registry/pods/default/web-1, /registry/pods",
    "/registry/services/endpoints/default/web, /registry/services",
    "/registry/apiextensions.k8s.io/customresourcedefinitions/x, /registry/apiextensions.k8s.io",
    "/registry/v1beta1/x, /registry/v1beta1",
    "registry/pods/x, registry/pods",
    "/registry/k3s.cattle.io/addons/x, /registry/k3s.cattle.io"
  })
  void namesKeysByTheirFirstTwoLevels(String key, String path) {
    assertThat(path(key)).isEqualTo(path);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/users/SECRET",
        "/users/SECRET/profile",
        "/customers/SECRET.smith/orders",
        "/users/SECRET42/profile",
        "/users/SECRET@example.org/profile",
        "/users/12345678-SECRET/profile",
        "/users/SECRET SECRET/profile",
        "/users/SECRETSECRETSECRETSECRETSECRETSECRETSECRET/profile",
        "SECRET",
        "/SECRET",
        "SECRET:7",
        "/SECRET7/pods/x",
      })
  void hidesALevelThatMayBeTheNameOfOneObject(String key) {
    assertThat(path(key)).doesNotContain("SECRET").containsPattern("#[0-9a-f]{6}");
    KeyGroups<KeySet> oneCapture = KeySet.groups();
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    assertThat(oneCapture.of(bytes)).isSameAs(oneCapture.of(bytes));
    assertThat(
            Stream.of("SECRET", "SACRED", "SORTED")
                .map(name -> path(key.replace("SECRET", name)))
                .distinct())
        .hasSizeGreaterThan(1);
  }

  /** Capturing a running profile should reproduce its key set names. */
  @ParameterizedTest
  @CsvSource({
    "/etcd-bench/20261224T100000Z-mine-3fa2/leases/00000042, /etcd-bench/*/leases",
    "/etcd-bench/20261224T100000Z-mine-3fa2/00000042, /etcd-bench/*/*"
  })
  void namesBenchmarkKeysAsTheirProfileDoes(String key, String path) {
    sets.of(bytes(key)).addKey(bytes(key));

    assertThat(paths()).isEqualTo(path);
    assertThat(sets.all().get(0).keySizeBytes()).isEqualTo(8);
  }

  @Test
  void hidesNumbersWithoutDigits() {
    assertThat(path("/users/deadbeef/profile")).doesNotContain("deadbeef");
  }

  @Test
  void putsManyObjectsIntoOneSetAndForgetsNoneOfThem() {
    for (int i = 0; i < 1000; i++) {
      byte[] key = bytes("/users/u" + i);
      sets.of(key).addKey(key);
      sets.of(key).changed(key, new KeyChange(KeyChange.Kind.UPDATED, 10, false));
    }
    byte[] kind = bytes("/users/admins/u1");
    sets.of(kind).addKey(kind);

    assertThat(paths()).matches("/users/#\\w{6} /users/\\*");
    assertThat(sets.all().get(1).keys()).isEqualTo(1000);
    assertThat(sets.all().get(1).updated()).isEqualTo(1000);
    assertThat(sets.all().get(1).writtenBytes()).isEqualTo(10_000);
    assertThat(sets.all().get(1).sample()).hasSize(KeySample.SIZE);
  }

  @Test
  void putsManyFirstLevelsIntoOneSetWithAllBelowThem() {
    for (int i = 0; i < 100; i++) {
      byte[] key = bytes("tenant" + i + "/pods/x");
      sets.of(key).addKey(key);
    }

    assertThat(paths()).isEqualTo("*");
    assertThat(sets.all().get(0).keys()).isEqualTo(100);
  }

  /** For example, when the second key segment is a customer name. */
  @Test
  void showsNoKindsWhereThereAreTooManyToBeKinds() {
    List<String> names =
        IntStream.range(0, 676)
            .mapToObj(i -> "acme" + (char) ('a' + i / 26) + (char) ('a' + i % 26))
            .toList();
    names.forEach(name -> sets.of(bytes("/customers/" + name + "/orders")).addKey(bytes(name)));

    assertThat(paths()).isEqualTo("/customers/*");
    assertThat(sets.all().get(0).keys()).isEqualTo(676);
  }
}
