package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyNamesTest {
  @ParameterizedTest
  @CsvSource({
    "/customers/alice.smith/orders, /customers/#/#, /customers/*",
    "/customers/alice/, /customers/#/, /customers/*",
    "/users/alice@example.org/, /users/#/, /users/*",
    "/sessions/4f9a7c1e77b2d0aa/, /sessions/#/, /sessions/*",
    "/alice.smith/x, /#/#, /*",
    "alice, #, *",
    "/registry/pods/alice/web-1, /registry/pods/#/#, /registry/pods/*",
    "/registry/minions/alice, /registry/minions/#, /registry/minions/*",
    "/registry/pods/alice.smith/pods, /registry/pods/#/#, /registry/pods/*",
    "/registry/cilium.io/ciliumnodes/alice/a, /registry/cilium.io/ciliumnodes/#, /registry/cilium.io/ciliumnodes/*",
    "/etcd-bench/run-1/jobs/0042, /etcd-bench/run-1/jobs/#, /etcd-bench/run-1/jobs/*"
  })
  void hidesSegmentsThatCanNameAPerson(String key, String hashed, String shortened) {
    assertThat(KeyNames.hashed(key).replaceAll("#[0-9a-f]{6}", "#")).isEqualTo(hashed);
    assertThat(KeyNames.shortened(key)).isEqualTo(shortened);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/registry/pods/",
        "/registry/podtemplates",
        "/registry/services/endpoints/",
        "/registry/k3s.cattle.io/addons/",
        "/registry/karpenter.k8s.aws/ec2nodeclasses/",
        "/kubernetes.io/metal3.io/baremetalhosts/",
        "/openshift.io/routes/",
        "/tenant/pods/",
        "compact_rev_key"
      })
  void showsTheResourcesOfKubernetes(String prefix) {
    assertThat(KeyNames.hashed(prefix)).isEqualTo(prefix);
    assertThat(KeyNames.shortened(prefix)).isEqualTo(prefix);
  }

  @Test
  void equalSegmentsHaveEqualHashes() {
    assertThat(KeyNames.hashed("/users/alice/")).isEqualTo(KeyNames.hashed("/users/alice/"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          put:<key:"/users/al\\"ice" value_size:1 > | put:<key:"/users/*" value_size:1 >
          "key:\\"/users/alice\\" limit:1"          | "key:\\"/users/*\\" limit:1"
          key: "/a/alice"  range_end: "/a/alicf"    | key: "/a/*"  range_end: "/a/*"
          key:"\\000" range_end:"\\000"             | key:"\\000" range_end:"\\000"
          header:<ID:1 username:"alice" >           | header:<ID:1 username:"*" >
          put:<key:"/users/ali                      | put:<key:"/users/*
          {range_begin:/users/alice; range_end:; }  | {range_begin:/users/*; range_end:; }
          Key: /registry/secrets/alice/a, Code: 4   | Key: /registry/secrets/*, Code: 4
          open /var/lib/registry/a/b: no such file  | open /var/lib/registry/a/b: no such file
          cert = /pki/a.crt, key = /pki/a.key       | cert = /pki/a.crt, key = /pki/a.key
          """)
  void quotationsKeepOnlyThePublicPartsOfKeys(String text, String shown) {
    assertThat(QuotedKeys.hidden(text)).isEqualTo(shown);
    assertThat(QuotedKeys.hidden(shown)).isEqualTo(shown);
  }
}
