package org.etcdbench.cluster.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script in this machine's shell, without SSH. */
class HostScriptTest {
  @TempDir private Path home;

  private List<String> call(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-s").redirectErrorStream(true);
    builder.environment().put("HOME", home.toString());
    Process shell = builder.start();
    try (Writer in = shell.outputWriter(StandardCharsets.UTF_8)) {
      in.write(HostScript.calling(List.of(arguments)));
    }
    List<String> lines =
        new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    shell.waitFor();
    return lines.subList(lines.indexOf(HostScript.START) + 1, lines.size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "it's", "$(echo x)", "`echo x`; *", "-n", "a\\nb\""})
  void treatsADirectoryAndAFileAsText(String name) throws Exception {
    Path directory = Files.createDirectory(home.resolve(name));

    HostFacts facts = new HostFacts(call(name, "run-1-1", "facts"));
    assertThat(directory).isEmptyDirectory();
    assertThat(call(name, "run-1-1", "create")).isEmpty();
    assertThat(call(name, "run-1-1", "store", "tls/key", name)).isEmpty();

    assertThat(facts.directoryState()).isEqualTo("usable");
    assertThat(Path.of(facts.runDirectory(), "tls", "key")).startsWith(directory).hasContent(name);
    assertThat(Files.getPosixFilePermissions(Path.of(facts.runDirectory())))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void reportsThisMachineAsJavaSeesIt() throws Exception {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      HostFacts facts = new HostFacts(call("", "run-1-1", "facts"));

      assertThat(facts.kernel()).isEqualTo(System.getProperty("os.version"));
      assertThat(facts.fileSystem()).isEqualTo(Files.getFileStore(home).type());
      assertThat(facts.listeningPorts()).contains(listener.getLocalPort());
      assertThat(facts.addresses()).contains(InetAddress.getLoopbackAddress());
      assertThat(facts.freeBytes()).isPresent();
      assertThat(facts.pageBytes().orElseThrow()).isIn(4_096L, 16_384L, 65_536L);
    }
  }

  @Test
  void removesAnAbandonedRunButNotALiveOneOrOneThatIsKept() throws Exception {
    Path base = home.resolve(".cache/etcd-bench/ssh");
    for (String run : List.of("run-old-1", "run-kept-1", "run-live-1")) {
      call("", run, "create");
    }
    call("", "run-kept-1", "store", "keep", "");
    for (String run : List.of("run-old-1", "run-kept-1")) {
      Files.setLastModifiedTime(base.resolve(run).resolve("lease"), FileTime.fromMillis(0));
    }

    call("", "run-new-1", "create");

    assertThat(base.toFile().list())
        .containsExactlyInAnyOrder("bin", "run-kept-1", "run-live-1", "run-new-1");
  }

  @Test
  void refusesAnUploadWithAnotherChecksum() throws Exception {
    call("", "run-1-1", "create");
    call("", "run-1-1", "store", "upload", "abc");
    String ofAbc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    assertThat(call("", "run-1-1", "accept", "0".repeat(64)))
        .singleElement()
        .asString()
        .startsWith("the copy does not have the SHA-256 checksum");
    assertThat(call("", "run-1-1", "cached", ofAbc)).containsExactly("no");
    call("", "run-1-1", "accept", ofAbc);
    assertThat(call("", "run-1-1", "cached", ofAbc)).containsExactly("yes");
    Files.writeString(home.resolve(".cache/etcd-bench/ssh/bin/" + ofAbc + "/etcd"), "damaged");
    assertThat(call("", "run-1-1", "cached", ofAbc)).containsExactly("no");
  }

  @Test
  void signalsNoProcessThatIsNotItsMember() throws Exception {
    call("", "run-1-1", "create");
    String ours = "--data-dir=" + home.resolve(".cache/etcd-bench/ssh/run-1-1/m1");
    Process other =
        new ProcessBuilder("sh", "-c", "read -r line; exit 7", "etcd", "--name=m1", ours).start();

    call("", "run-1-1", "signal", "KILL", Long.toString(other.pid()));
    call("", "run-1-1", "discard_run");
    other.getOutputStream().close();

    assertThat(other.waitFor()).isEqualTo(7);
  }
}
