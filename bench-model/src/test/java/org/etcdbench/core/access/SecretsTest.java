package org.etcdbench.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that misplaced secrets are redacted and similar text is left alone. */
class SecretsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "got: 'http://user:PW@host:2379' | got: 'http://***@host:2379'",
        "http://u:P/W?#@h1:1,http://u:P@W@h2:1 | http://***@h1:1,http://***@h2:1",
        "https://TOKEN@host | https://***@host",
        "got: 'user:PW@host:2379' | got: '***@host:2379'",
        "http://host:2379?password=PW | http://host:2379?password=***",
        "http://host/metrics?format=text&api_key=PW | http://host/metrics?format=text&api_key=***",
        "http://host?key=PW&a=b | http://host?key=***&a=b",
        "--password=PW | --password=***",
        "-p access.password=PW: unknown | -p access.password=*** unknown",
        "-p access.user=u:PW: user takes | -p access.user=u:*** user takes",
        "--user root:PW | --user root:***",
        "  user: \"root:PW\" | user: \"root:***\"",
        "  password: P W | password: ***",
        "# db_secret: PW | # db_secret: ***",
      })
  void hidesWhatLooksLikeASecret(String text, String shown) {
    assertThat(Secrets.hiddenInQuote(text).strip()).isEqualTo(shown);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          ETCDCTL_USER=root:PW etcdctl get a            | ETCDCTL_USER=root:*** etcdctl get a
          export ETCDCTL_USER="root:P W" A=1            | export ETCDCTL_USER="root:***" A=1
          ETCDCTL_PASSWORD='P W' benchmark put          | ETCDCTL_PASSWORD=*** benchmark put
          ETCDCTL_PASSWORD=P&W benchmark put            | ETCDCTL_PASSWORD=*** benchmark put
          --user 'root:P W' put                         | --user 'root:***' put
          --user=root:"P W" put                         | --user=root:*** put
          --password PW put                             | --password *** put
          --password "P\\" W" put                       | --password *** put
          curl -u root:PW http://host                   | curl -u root:*** http://host
          etcdctl user add alice:PW                     | etcdctl user add alice:***
          ssh a 'etcdctl --password=PW' b               | ssh a 'etcdctl --password=***' b
          k3s --token PW --etcd-s3-secret-key PW -v     | k3s --token *** --etcd-s3-secret-key *** -v
          ["--token", "PW", "--debug"]                  | ["--token", ***, "--debug"]
          {"password":"P W","qps":1}                    | {"password":***,"qps":1}
          msg="bad token=\\"P W\\" given"               | msg="bad token=*** given"
          http://host?password=PW&a=b&token=PW&c=d      | http://host?password=***&a=b&token=***&c=d
          mysql://root:PW@tcp(db:3306)/k3s              | mysql://***@tcp(db:3306)/k3s
          authenticate:<simple_token:"PW" >             | authenticate:<simple_token:*** >
          invalid auth token: PW                        | invalid auth token: ***
          Authorization: Bearer PW                      | Authorization: Bearer ***
          got eyJhbGciOiJSUzI1NiJ9.eyJleHAiOjF9.c2ln    | got ***
          unrecognized environment variable ETCD_PW=PW  | unrecognized environment variable ETCD_PW=***
          """)
  void hidesSecretsInCommandsAndLogsOnce(String text, String shown) {
    assertThat(Secrets.hiddenInQuote(text)).isEqualTo(shown);
    assertThat(Secrets.hiddenInQuote(shown)).isEqualTo(shown);
  }

  @Test
  void hidesSecretsOnLaterLines() {
    String text =
        "etcdctl --password \\\n  PW\n-----BEGIN EC PRIVATE KEY-----\nPW\nPW==\n-----END EC";

    assertThat(Secrets.hiddenInQuote(text)).doesNotContain("PW").endsWith("\n-----END EC");
  }

  /** With a quadratic pattern, this would run for hours. */
  @ParameterizedTest
  @ValueSource(strings = {"a:", "a", " ", "-", "://", "user=a", "token=\\\"", "?a", "'", ", "})
  @QuickSystemTest
  void finishesALongLineOfOnePattern(String piece) {
    String signs = "\n@ user pass ? eyj k10 etcd_ authorization private key-----";

    assertThat(Secrets.hiddenInQuote(piece.repeat(200_000) + signs)).endsWith(signs);
  }

  @Test
  void aLabelLosesOnlyLogins() {
    assertThat(Secrets.hiddenInLabel("token=a, secret=b, http://root:PW@host"))
        .isEqualTo("token=a, secret=b, http://***@host");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "benchmark put --key-size 8 --key-space-size=100 --key /pki/client.key --user root",
        "etcd --auth-token simple --auth-token-ttl 300 --initial-cluster-token mine",
        "--auth-token=jwt,pub-key=/pki/jwt.pub,priv-key=/pki/jwt.key",
        "ETCD_AUTH_TOKEN=simple ETCD_INITIAL_CLUSTER_TOKEN=mine ETCD_QUOTA_BACKEND_BYTES=8",
        "ETCDCTL_KEY=/pki/client.key ETCDCTL_PASSWORD= PWD=/home/me benchmark put",
        "--private-key /pki/a.key --tls-private-key=a.pem --token-file /run/token",
        "PASS: Throughput is 150 writes/s",
        "first pass: 1200 requests/s",
        "failed to get secret: etcdserver: request timed out",
        "--password is not supported; --token or --token-file",
        "etcdctl user add a --no-password && etcdctl role add a",
        "workers --secret etcd-tls",
        "docker run --user 1000:1000 -u 0:0 etcd",
        "User \"system:node:a\" cannot list",
        "[12:00:01]root@node1:~# benchmark put",
        "{\"url\":\"http://host:2379\",\"by\":\"me@example.org\"}",
        "http://127.0.0.1:2379,http://127.0.0.1:2380",
        "--password-file /run/secrets/password: no such file",
        "password-file: pw.txt",
        "key: client.key",
        "etcd.args=--auth-token=simple,--initial-cluster-token=mine",
        "user root: permission denied",
        "user root at http://127.0.0.1:2379 may not do this",
        "etcd of image quay.io/coreos/etcd:v3.5.21@sha256:0123",
        "localhost:5000/etcd@sha256:0123",
        "key_size=8, key_space=100",
        "http://host:2381/metrics?format=text"
      })
  void leavesOtherTextAsItIs(String text) {
    assertThat(Secrets.hiddenInQuote(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Result: results/pass=1/20270101T000000Z-t",
        "Result: results/user=a:b/password=1",
        "base: token=jwt-rs256",
        "import t.csv --as Pass=run --as PASS=run",
        "pass: 2, after the upgrade",
        "no key begins with /app/token=abc or user:17:name"
      })
  void aMessageKeepsPathsLabelsAndKeys(String message) {
    assertThat(Secrets.hiddenInMessage(message)).isEqualTo(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          existing-keys.key=/app/password=abc       | existing-keys.key=/app/password=abc
          variant=token=a                           | variant=token=a
          /builds/pass=1/etcd                       | /builds/pass=1/etcd
          etcd.env.APP_CREDENTIALS=/run/a.json      | etcd.env.APP_CREDENTIALS=/run/a.json
          etcd.env.APP_TOKEN=a b                    | etcd.env.APP_TOKEN=***
          etcd.args=--discovery-password,a,--debug  | etcd.args=--discovery-password,***,--debug
          access.user=root:a b                      | access.user=root:***
          observe.metrics-urls=http://a/m?token=b   | observe.metrics-urls=http://a/m?token=***
          """)
  void theKeyOfAnOverrideDecidesWhatIsSecret(String override, String shown) {
    assertThat(Secrets.hiddenInOverride(override)).isEqualTo(shown);
  }
}
