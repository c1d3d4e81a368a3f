package org.etcdbench.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretArgumentsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--password hunter2",
        "--password --hunter2",
        "--password=hunter2",
        "--etcd-passwd hunter2",
        "--user root:hunter2",
        "--user=root:hunter2",
        "-u root:hunter2",
        "-p access.user=root:hunter2",
        "-p access.password=a,hunter2",
        "-paccess.password=hunter2",
        "--etcd-arg --discovery-password=hunter2",
        "--etcd-arg=--discovery-password=hunter2",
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
  void hidesASecretInItsArgumentAndInEachQuotedElement(String line) {
    List<String> arguments = List.of(line.split(" "));
    String last = arguments.get(arguments.size() - 1);
    SecretArguments secrets = new SecretArguments(arguments);

    assertThat(SecretArguments.hidden(arguments)).noneMatch(one -> one.contains("hunter2"));
    assertThat(secrets.hiddenIn("got: '" + last + "'")).doesNotContain("hunter2");
    assertThat(last.split(","))
        .noneMatch(part -> secrets.hiddenIn("got: '" + part + "'").contains("hunter2"));
  }

  @Test
  void hidesAKeyThatWasGivenInsteadOfItsFile() {
    String pem = "-----BEGIN PRIVATE KEY-----\nMIIEvQIBADAN\n-----END PRIVATE KEY-----";
    SecretArguments secrets = new SecretArguments(List.of("--key", pem));

    assertThat(secrets.hiddenIn("key " + pem + ": no such file")).doesNotContain("MIIEvQIBADAN");
    assertThat(secrets.hiddenIn("MIIEvQIBADAN\n")).doesNotContain("MIIEvQIBADAN");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "run", "1,905"})
  void aCommonPasswordLeavesOtherWordsAndFiguresIntact(String password) {
    SecretArguments secrets =
        new SecretArguments(List.of("--user", "root:" + password, "--password", password));
    String message = "run 1 of 1: 1,905 writes/s at 127.0.0.1:1";

    assertThat(secrets.hiddenIn(message)).isEqualTo(message);
    assertThat(secrets.hiddenIn("got '" + password + "' and root:" + password))
        .isEqualTo("got '***' and root:***");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "import t.csv --out results/pass=1 --as Pass=run --as Password=ignore",
        "import token=a/t.csv --out=pass=1 -p variant=token=a",
        "compare --base token=jwt-rs256",
        "run quick -p existing-keys.key=/app/token=abc -p existing-keys.key=user:17:name",
        "run quick --endpoints http://127.0.0.1:2379,http://127.0.0.1:2380 --user root",
        "run quick --password-file quick --key quick",
        "workers --kubernetes 2 --secret simple",
        "cluster up --etcd-arg --auth-token=simple",
        "run quick --hosts root@127.0.0.1:2379,root@simple,quick",
        "predict results/2379@20,2380,simple/latest",
        "run quick --image etcd:simple@sha256:abc",
        "disturb quick --event quick@20s,simple@caught-up"
      })
  void findsNoSecretsInOrdinaryArguments(String line) {
    List<String> arguments = List.of(line.split(" "));

    assertThat(SecretArguments.hidden(arguments)).isEqualTo(arguments);
    assertThat(new SecretArguments(arguments).hiddenIn(line)).isEqualTo(line);
  }
}
