package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.cluster.existing.ExistingClusters;
import org.etcdbench.cluster.existing.ExistingSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.FactsFromMetrics;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.jspecify.annotations.Nullable;

/** Three etcd processes that a test stops and starts directly. */
final class OwnMembers implements AutoCloseable {
  private static final int COUNT = 3;
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final String etcd;
  private final Path root;
  private final List<Member> members;
  private final @Nullable Process[] processes = new Process[COUNT];

  private record Member(String name, String client, String peer) {}

  /**
   * Creates the members without starting them.
   *
   * @param root the directory for data and logs
   * @param peers the peer URL scheme: {@code http}, or {@code unix} for sockets in the working
   *     directory, which partitions members that start in different directories
   */
  static OwnMembers of(String version, Path root, String peers) throws Exception {

    List<Member> members = new ArrayList<>();

    for (int i = 0; i < COUNT; i++) {
      members.add(
          new Member(
              "m" + (i + 1),
              "http://127.0.0.1:" + FreePorts.next(),
              peers + "://127.0.0.1:" + FreePorts.next()));
    }

    return new OwnMembers(EtcdForTests.version(version).path().toString(), root, members);
  }

  private OwnMembers(String etcd, Path root, List<Member> members) {
    this.etcd = etcd;
    this.root = root;
    this.members = members;
  }

  List<Endpoint> endpoints() {
    return members.stream().map(m -> new Endpoint(m.name(), URI.create(m.client()))).toList();
  }

  Path data(int member) {
    return root.resolve("data" + member);
  }

  /** Starts these members, numbered from 0, in a directory. */
  void start(Path directory, int... numbers) throws IOException {
    String all =
        members.stream().map(m -> m.name() + "=" + m.peer()).collect(Collectors.joining(","));
    for (int i : numbers) {
      Member member = members.get(i);
      processes[i] =
          new ProcessBuilder(
                  etcd,
                  "--name=" + member.name(),
                  "--data-dir=" + data(i),
                  "--listen-client-urls=" + member.client(),
                  "--advertise-client-urls=" + member.client(),
                  "--listen-peer-urls=" + member.peer(),
                  "--initial-advertise-peer-urls=" + member.peer(),
                  "--initial-cluster=" + all)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(Files.createTempFile(root, member.name(), ".log").toFile())
              .start();
    }
  }

  /** Stops these members, numbered from 0, and waits for them to exit. */
  void stop(int... numbers) throws InterruptedException {
    for (int i : numbers) {
      Process process = Objects.requireNonNull(processes[i]);
      process.destroy();
      assertThat(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }
  }

  /** Waits until all members respond and have a leader. */
  void awaitServing() throws InterruptedException {
    try (GrpcControlPlane control = new GrpcControlPlane(endpoints(), Access.OPEN, Time.SYSTEM)) {
      await(
          control,
          statuses -> statuses.stream().allMatch(s -> s.answered() && s.errors().isEmpty()));
    }
  }

  /** Waits until the members' statuses match the predicate. */
  static void await(ControlPlane control, Predicate<List<MemberStatus>> wished)
      throws InterruptedException {
    Await.until("the members' status", () -> wished.test(control.statuses()));
  }

  /** Returns a provider that treats these members as an existing cluster. */
  ExistingClusters clusters() {
    return new ExistingClusters(
        new ExistingSettings(
            endpoints().stream().map(Endpoint::uri).toList(),
            "it",
            false,
            Set.of(),
            ExistingSettings.MODERATE_HASH_BYTES,
            0,
            VersionPrefix.ANY,
            null,
            false),
        Access.OPEN,
        new FactsFromMetrics(Access.OPEN, Time.SYSTEM),
        Time.SYSTEM);
  }

  @Override
  public void close() {
    List<Process> started = Arrays.stream(processes).filter(Objects::nonNull).toList();
    started.forEach(Process::destroyForcibly);
    started.forEach(
        process -> process.onExit().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join());
  }
}
