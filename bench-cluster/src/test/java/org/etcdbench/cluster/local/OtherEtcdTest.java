package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a copy of the layout of {@code /proc}, because the machines to describe need root. */
@EnabledOnOs(OS.LINUX)
class OtherEtcdTest {
  private static final String NODE = "192.0.2.7";

  @TempDir private Path proc;

  private final List<String> machine = new ArrayList<>();
  private int inode = 1000;

  /** Adds a listening socket of root to a network namespace, and returns its inode. */
  private int listen(List<String> namespace, String address, int port) {
    ByteBuffer words =
        ByteBuffer.wrap(InetAddresses.forString(address).getAddress())
            .order(ByteOrder.nativeOrder());
    StringBuilder hex = new StringBuilder();
    while (words.hasRemaining()) {
      hex.append(String.format(Locale.ROOT, "%08X", words.getInt()));
    }
    inode++;
    namespace.add(
        String.format(
            Locale.ROOT,
            "   0: %s:%04X 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 %d 1",
            hex,
            port,
            inode));
    return inode;
  }

  private Path table(String process, List<String> namespace) throws IOException {
    Path directory = proc.resolve(process);
    Files.writeString(
        Files.createDirectories(directory.resolve("net")).resolve("tcp"),
        "  sl  local_address\n" + String.join("\n", namespace));
    return directory;
  }

  /** A process of another user, whose descriptors cannot be read. */
  private Path process(int pid, int uid, List<String> namespace, String command)
      throws IOException {
    Path directory = table(Integer.toString(pid), namespace);
    Files.writeString(directory.resolve("comm"), command.split(" ", 2)[0] + "\n");
    Files.writeString(directory.resolve("cmdline"), command.replace(' ', '\0') + '\0');
    Files.writeString(
        directory.resolve("status"), "Name:\tx\nUid:" + ("\t" + uid).repeat(4) + "\n");
    return directory;
  }

  private static void holds(Path process, int socket) throws IOException {
    Files.createSymbolicLink(
        Files.createDirectories(process.resolve("fd")).resolve("3"),
        Path.of("socket:[" + socket + "]"));
  }

  private List<String> found() throws IOException {
    table("self", machine);
    return OtherEtcd.find(proc).stream().toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {NODE, "0.0.0.0", "::", "2001:db8::7"})
  void findsAnEtcdOnAnyPortByItsDescriptors(String address) throws IOException {
    int socket = listen(machine, address, 12379);
    holds(process(40, 0, machine, "etcd --config-file=etcd.yml"), socket);

    assertThat(found()).singleElement().asString().contains("40", address, "12379");
  }

  @Test
  void findsAnotherUsersEtcdByItsFlags() throws IOException {
    listen(machine, NODE, 12379);
    process(
        40,
        0,
        machine,
        "etcd --listen-client-urls=https://127.0.0.1:12379,https://" + NODE + ":12379");

    assertThat(found()).singleElement().asString().contains("40", "12379");
  }

  @Test
  void findsAnotherUsersEtcdWithoutFlagsByTheUsualPort() throws IOException {
    listen(machine, "0.0.0.0", 2379);
    process(40, 0, machine, "etcd-3.5.16");

    assertThat(found()).singleElement().asString().contains("40", "2379");
  }

  @Test
  void findsTheEtcdOfK3sAlsoBesideAContainer() throws IOException {
    listen(machine, "::", 6443);
    listen(machine, NODE, 2380);
    process(40, 0, machine, "k3s-server");
    process(41, 0, List.of(), "etcd");

    assertThat(found()).singleElement().asString().contains(NODE + ":2380");
  }

  @Test
  void findsAControlPlanesEtcdWhoseProcessIsHidden() throws IOException {
    listen(machine, NODE, 2380);

    assertThat(found()).hasSize(1);
  }

  @Test
  void ignoresK3sWithAnotherDatastore() throws IOException {
    listen(machine, "::", 6443);
    process(40, 0, machine, "k3s-server");

    assertThat(found()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.0.1.1", "::1"})
  void ignoresAnEtcdOnLoopback(String address) throws IOException {
    listen(machine, "0.0.0.0", 22);
    listen(machine, address, 2379);
    int socket = listen(machine, address, 2380);
    holds(process(40, 0, machine, "etcd"), socket);
    process(41, 0, machine, "etcd");

    assertThat(found()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", NODE})
  void ignoresAContainerWhosePortsArePublished(String address) throws IOException {
    List<String> container = new ArrayList<>();
    listen(container, "0.0.0.0", 2379);
    listen(machine, address, 2379);
    listen(machine, address, 2380);
    String flag = " --listen-client-urls=http://0.0.0.0:2379";
    process(40, 0, machine, "docker run -p 2379:2379 etcd" + flag);
    process(41, 0, container, "etcd" + flag);
    // a package's etcd, on loopback and with its own account
    process(42, 999, machine, "etcd");

    assertThat(found()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/data/etcd-bench-run-1/a/m1",
        "/data/etcd-bench-cluster-default-1/m1",
        "/data/etcd-bench-1000/a/m1",
        "/home/user/.cache/etcd-bench/ssh/a/m1"
      })
  void ignoresAManagedMember(String data) throws IOException {
    int socket = listen(machine, NODE, 2380);
    holds(process(40, 0, machine, "etcd --data-dir=" + data), socket);

    assertThat(found()).isEmpty();
  }

  @Test
  void findsNothingWithoutProc() {
    assertThat(OtherEtcd.find(proc.resolve("missing"))).isEmpty();
  }
}
