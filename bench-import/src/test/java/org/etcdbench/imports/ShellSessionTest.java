package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that other commands in a pasted session, and their output, are never quoted. */
class ShellSessionTest {
  private static final String COMMAND = "benchmark put --clients=100 --total=10000\n";

  static Stream<String> sessions() {
    return Stream.of("$ ", "# ", "[root@node-1 ~]# ", "me@node-1:~$ ", "")
        .flatMap(
            prompt ->
                Stream.of(
                        "sshpass -p Zq7x ssh node-1",
                        "echo Zq7x | sudo -S true",
                        "export ETCD_ROOT_PW=Zq7x",
                        "export DSN=Zq7x",
                        "mysql -pZq7x",
                        "etcdctl get /app/db\n/app/db\nold-Zq7x",
                        "etcdctl get /app/db\n/app/db\ndsn=Zq7x",
                        "etcdctl put /app/db Zq7x",
                        "sshpass -p Zq7x ssh node-1 start 3 nodes",
                        "sshpass -p Zq7x ssh node-1 load qps=5")
                    .map(lines -> prompt + lines + "\n"));
  }

  private static String table(int perSec) {
    return "\n| operation | qps |\n|---|---|\n| put | " + perSec + " |\n\n";
  }

  private static ImportedFile outputs(String between) throws ImportException {
    return Fixtures.read(
        "f",
        COMMAND + Fixtures.output(1000) + "\n" + between + COMMAND + Fixtures.output(2000),
        "members=3");
  }

  private static List<String> variants(ImportedFile file) {
    return file.rows().stream().map(row -> String.valueOf(row.scenario().variant())).toList();
  }

  @ParameterizedTest
  @MethodSource("sessions")
  void noRowOrNoteRepeatsASecret(String session) throws ImportException {
    ImportedFile tables = Fixtures.read("f", table(100) + session + table(200), "members=3");

    assertThat(outputs(session).toString()).doesNotContain("Zq7x");
    assertThat(tables.toString()).doesNotContain("Zq7x");
    assertThat(tables.rows()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"$ export DISK=ssd\n", "# etcdctl defrag\n"})
  void aCommandStillSeparatesTests(String command) throws ImportException {
    assertThat(variants(outputs(command))).containsExactly("section 1", "section 2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "$ export GOGC=200\n",
        "$ ./run.sh\nGOGC=200\n",
        "$ etcdctl get a\na\nb\n## GOGC=200\n",
        "$ etcdctl get a\na\nb\n\nGOGC=200\n",
        "# GOGC=200\n"
      })
  void titlesAndNumericSettingsStillNameTests(String title) throws ImportException {
    assertThat(variants(outputs(title))).endsWith("GOGC=200");
  }
}
