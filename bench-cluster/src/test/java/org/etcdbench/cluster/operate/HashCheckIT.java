package org.etcdbench.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.MemberLinks;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcChannels;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.result.member.MemberHash;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.EachEtcdVersion;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Tests the order and revision of hash requests to real members. */
class HashCheckIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path workRoot;

  /** Observes the start and end of each hash request. */
  private interface HashObserver {
    void begins(String member);

    void ended(String member);
  }

  private LocalClusters clusters(String version) throws Exception {
    return LocalClusters.prepare(
        EtcdForTests.settings(EtcdForTests.version(version), workRoot), Time.SYSTEM);
  }

  private static DataHashes check(Cluster cluster, HashObserver observer)
      throws InterruptedException {
    List<Endpoint> endpoints = cluster.endpoints();
    List<ManagedChannel> channels =
        endpoints.stream().map(new GrpcChannels(Access.OPEN.tls(), Tokens.NONE)::open).toList();
    List<MemberLink> links =
        IntStream.range(0, endpoints.size())
            .mapToObj(
                i ->
                    new MemberLink(
                        endpoints.get(i),
                        new Watched(channels.get(i), endpoints.get(i).member(), observer),
                        Access.OPEN,
                        Time.SYSTEM))
            .toList();
    try {
      return new HashCheck(new MemberLinks(links), Time.SYSTEM).run();
    } finally {
      links.forEach(MemberLink::close);
    }
  }

  @ParameterizedTest
  @EachEtcdVersion
  void asksOneAfterTheOtherAndTheLeaderLast(String version) throws Exception {
    try (LocalClusters clusters = clusters(version);
        Cluster cluster = clusters.open(3, "turns");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      raw.put("key", "value");
      String leader = cluster.control().leadership().leader();
      List<String> observer = new CopyOnWriteArrayList<>();

      DataHashes hashes =
          check(
              cluster,
              new HashObserver() {
                @Override
                public void begins(String member) {
                  observer.add(member + " begins");
                }

                @Override
                public void ended(String member) {
                  observer.add(member + " ended");
                }
              });

      List<String> expected = new ArrayList<>();
      List<String> followers = new ArrayList<>(List.of("m1", "m2", "m3"));
      followers.remove(leader);
      for (String member : List.of(followers.get(0), followers.get(1), leader)) {
        expected.add(member + " begins");
        expected.add(member + " ended");
      }
      assertThat(observer).containsExactlyElementsOf(expected);
      assertThat(hashes.verdict()).isEqualTo(DataHashes.Verdict.EQUAL);
      assertThat(hashes.members())
          .extracting(MemberHash::endpoint)
          .containsExactlyElementsOf(
              cluster.endpoints().stream().map(e -> e.uri().toString()).toList());
    }
  }

  @ParameterizedTest
  @EachEtcdVersion
  void asksAgainAtALaterOrTheLatestRevisionIfTheFirstWasCompacted(String version) throws Exception {
    try (LocalClusters clusters = clusters(version);
        Cluster cluster = clusters.open(3, "compacted");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      long compacted = compactedAtTheHead(cluster, raw);
      List<String> asked = new CopyOnWriteArrayList<>();

      DataHashes still = check(cluster, noted(asked, 0, () -> {}));
      assertThat(still.revision()).isEqualTo(compacted);
      assertThat(still.verdict()).isEqualTo(DataHashes.Verdict.EQUAL);
      boolean refuses = version.equals("3.4");
      // no member has advanced, so the retry must request the latest revision
      assertThat(asked).hasSize(refuses ? 6 : 3);

      asked.clear();
      // a client writes during the hash requests
      DataHashes later = check(cluster, noted(asked, 3, () -> writeOnce(cluster, raw, compacted)));
      assertThat(later.verdict()).isEqualTo(DataHashes.Verdict.EQUAL);
      assertThat(later.revision()).isEqualTo(refuses ? compacted + 1 : compacted);
      assertThat(asked).hasSize(refuses ? 6 : 3);
    }
  }

  /** Compacts up to the latest revision and returns it. */
  private static long compactedAtTheHead(Cluster cluster, RawEtcd raw) throws Exception {
    raw.put("key", "value");
    long revision = raw.revision();
    raw.compact(revision);
    awaitApplied(cluster);
    return revision;
  }

  @Test
  @SystemTest
  void doesNotCompareHashesAtTheLatestRevisionDuringWrites() throws Exception {
    try (LocalClusters clusters = clusters("3.4");
        Cluster cluster = clusters.open(3, "written");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      long compacted = compactedAtTheHead(cluster, raw);
      List<String> asked = new CopyOnWriteArrayList<>();

      DataHashes hashes = check(cluster, noted(asked, 6, () -> writeOnce(cluster, raw, compacted)));

      assertThat(asked).hasSize(6);
      assertThat(hashes.verdict()).isEqualTo(DataHashes.Verdict.UNKNOWN);
      assertThat(hashes.revision()).isEqualTo(compacted);
      assertThat(hashes.members())
          .allSatisfy(
              member ->
                  assertThat(member.error())
                      .contains("mvcc: required revision has been compacted"));
    }
  }

  /** A member that serves a linearizable read has applied all that was committed before. */
  private static void awaitApplied(Cluster cluster) {
    for (Endpoint endpoint : cluster.endpoints()) {
      try (RawEtcd member = new RawEtcd(endpoint)) {
        assertThat(member.revision()).isPositive();
      }
    }
  }

  /** Records the members queried, and runs an action after the given number of calls. */
  private static HashObserver noted(List<String> asked, int calls, Runnable meanwhile) {
    return new HashObserver() {
      @Override
      public void begins(String member) {
        asked.add(member);
        if (asked.size() == calls) {
          meanwhile.run();
        }
      }

      @Override
      public void ended(String member) {
        // only call starts matter, and this callback must not block
      }
    };
  }

  /** Writes, and waits until every member has it. */
  private static void writeOnce(Cluster cluster, RawEtcd raw, long before) {
    raw.put("key", "later");
    while (!cluster.control().statuses().stream()
        .allMatch(status -> Objects.requireNonNullElse(status.revision(), 0L) > before)) {
      Thread.onSpinWait();
    }
  }

  /** A channel that reports the start and end of each hash request. */
  private static final class Watched extends ManagedChannel {
    private final ManagedChannel channel;
    private final Channel watched;

    Watched(ManagedChannel channel, String member, HashObserver observer) {
      this.channel = channel;
      this.watched = ClientInterceptors.intercept(channel, new Telling(member, observer));
    }

    @Override
    public <S, R> ClientCall<S, R> newCall(MethodDescriptor<S, R> method, CallOptions options) {
      return watched.newCall(method, options);
    }

    @Override
    public String authority() {
      return channel.authority();
    }

    @Override
    public ManagedChannel shutdown() {
      channel.shutdown();
      return this;
    }

    @Override
    public boolean isShutdown() {
      return channel.isShutdown();
    }

    @Override
    public boolean isTerminated() {
      return channel.isTerminated();
    }

    @Override
    public ManagedChannel shutdownNow() {
      channel.shutdownNow();
      return this;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
      return channel.awaitTermination(timeout, unit);
    }
  }

  private record Telling(String member, HashObserver observer) implements ClientInterceptor {
    @Override
    public <S, R> ClientCall<S, R> interceptCall(
        MethodDescriptor<S, R> method, CallOptions options, Channel next) {
      ClientCall<S, R> call = next.newCall(method, options);
      if (!"HashKV".equals(method.getBareMethodName())) {
        return call;
      }
      observer.begins(member);
      return new SimpleForwardingClientCall<>(call) {
        @Override
        public void start(Listener<R> listener, Metadata headers) {
          super.start(
              new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onClose(Status status, Metadata trailers) {
                  observer.ended(member);
                  super.onClose(status, trailers);
                }
              },
              headers);
        }
      };
    }
  }
}
