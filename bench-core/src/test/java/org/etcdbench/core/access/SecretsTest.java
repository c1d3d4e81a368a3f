package org.etcdbench.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
        "  user: \"root:PW\" | user: \"root:***",
        "  password: P W | password: ***",
        "# db_secret: PW | # db_secret: ***",
      })
  void hidesWhatLooksLikeASecret(String text, String shown) {
    assertThat(Secrets.UNKNOWN.hidden(text).strip()).isEqualTo(shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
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
    assertThat(Secrets.UNKNOWN.hidden(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--password hunter2",
        "--password=hunter2",
        "--etcd-passwd hunter2",
        "--user root:hunter2",
        "--user=root:hunter2",
        "-u root:hunter2",
        "-p access.user=root:hunter2",
        "-p access.password=hunter2",
        "--endpoints http://root:hunter2@host:2379",
        "--endpoints root:hunter2@host:2379",
        "--endpoints a:b@h1:2379,root:hunter2@h2:2379",
        "--endpoints root:hunter2,b@host:2379",
        "--endpoints http://h1:1,http://root:hunter2@h2:1",
        "--endpoints http://root:a,hunter2@host:2379",
        "--endpoints http://root:hunter2,b@host:2379",
        "--endpoints http://host:2379?password=hunter2",
        "--metrics-urls m1=http://root:hunter2@host:2381"
      })
  void redactsEveryOccurrenceOfASecretArgument(String line) {
    Secrets secrets = Secrets.in(List.of(line.split(" ")));

    assertThat(secrets.hiddenIfKnown("Unmatched argument: 'hunter2'"))
        .isEqualTo("Unmatched argument: '***'");
  }

  @Test
  void findsAKeyThatWasGivenInsteadOfItsFile() {
    String pem = "-----BEGIN PRIVATE KEY-----\nMIIEvQIBADAN\n-----END PRIVATE KEY-----";

    assertThat(Secrets.in(List.of("--key", pem)).hidden("key " + pem + ": no such file"))
        .doesNotContain("MIIEvQIBADAN");
    assertThat(Secrets.in(List.of("--key", pem)).hidden("MIIEvQIBADAN")).isEqualTo("***");
  }

  @Test
  void hidesShortSecretsAsWholeWords() {
    Secrets secrets = Secrets.in(List.of("--password", "e"));

    assertThat(secrets.hidden("no such option, got 'e'")).isEqualTo("no such option, got '***'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run quick --endpoints http://127.0.0.1:2379,http://127.0.0.1:2380 --user root",
        "run quick --password-file quick --key quick",
        "cluster up --etcd-arg --auth-token=simple",
        "run quick --hosts root@127.0.0.1:2379,root@simple,quick",
        "predict results/2379@20,2380,simple/latest",
        "run quick --image etcd:simple@sha256:abc",
        "disturb quick --event quick@20s,simple@caught-up"
      })
  void findsNoSecretsInOrdinaryArguments(String line) {
    String text = "quick root simple 2379 2380 http 127.0.0.1";

    assertThat(Secrets.in(List.of(line.split(" "))).hiddenIfKnown(text)).isEqualTo(text);
  }
}
