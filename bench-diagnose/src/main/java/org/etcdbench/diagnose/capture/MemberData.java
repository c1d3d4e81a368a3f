package org.etcdbench.diagnose.capture;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.NotPermittedException;
import org.etcdbench.cluster.grpc.AccessFailures;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;

/**
 * Read-only access to the keys that the user may read on one member. Reads are serializable, so
 * they put no load on other members. Not thread-safe.
 */
final class MemberData implements AutoCloseable {
  private static final Duration WATCH_TIMEOUT = MemberLink.ASKED;

  private final Endpoint endpoint;
  private final Access access;
  private final Time time;
  private final GrpcControlPlane control;
  private final BlockingMemberCall member;
  private final List<KeySpan> readable;

  private MemberData(Endpoint endpoint, Access access, Time time, GrpcControlPlane control)
      throws ClusterException, InterruptedException {
    this.endpoint = endpoint;
    this.access = access;
    this.time = time;
    this.control = control;
    this.member = new BlockingMemberCall(control.links());
    this.readable = readable();
  }

  /**
   * Connects to a member and determines the readable key ranges.
   *
   * @throws NotPermittedException if no key is readable
   * @throws ClusterException if the member does not respond or rejects the login
   */
  static MemberData open(Endpoint member, Access access, Time time)
      throws ClusterException, InterruptedException {
    GrpcControlPlane control = new GrpcControlPlane(List.of(member), access, time);
    boolean open = false;
    try {
      control.authenticate();
      MemberData data = new MemberData(member, access, time, control);
      open = true;
      return data;
    } finally {
      if (!open) {
        control.close();
      }
    }
  }

  private List<KeySpan> readable() throws ClusterException, InterruptedException {
    try {
      member.ask("read keys", channel -> Ranges.keys(channel, KeySpan.ALL, 0, 1));
      return List.of(KeySpan.ALL);
    } catch (NotPermittedException e) {
      Optional<String> user = access.userName();
      if (user.isEmpty()) {
        throw e;
      }
      List<KeySpan> permitted = ReadableKeyRanges.to(user.get(), member);
      if (permitted.isEmpty()) {
        throw new NotPermittedException(
            access.describeUser()
                + " is not permitted to read any key: grant read on a prefix to one of the user's"
                + " roles");
      }
      return permitted;
    }
  }

  /** Whether the user may read all keys. Unreadable keys are skipped. */
  boolean whole() {
    return readable.equals(List.of(KeySpan.ALL));
  }

  /**
   * Passes every readable key, without its value, to the reader.
   *
   * @return the number of revisions read from: one, unless a compaction intervened
   */
  int readKeys(Consumer<byte[]> reader) throws ClusterException, InterruptedException {
    KeyListing listing =
        new KeyListing(
            (span, revision, maxKeys) ->
                member.ask("read keys", channel -> Ranges.keys(channel, span, revision, maxKeys)),
            time,
            reader);
    for (KeySpan span : readable) {
      listing.read(span);
    }
    return listing.revisions();
  }

  /** Fetches the values concurrently and returns their sizes in bytes, skipping deleted keys. */
  List<Integer> valueSizes(List<byte[]> keys) throws ClusterException, InterruptedException {
    return member.ask("read values", channel -> Ranges.valueSizes(channel, keys));
  }

  /**
   * Watches all subsequent writes.
   *
   * @param listener receives each key and its change; must not block
   * @throws ClusterException if the member rejects the watch, as a learner does
   */
  DataWatch watch(BiConsumer<byte[], KeyChange> listener)
      throws ClusterException, InterruptedException {
    String what = "watch for writes";
    DataWatch watch =
        member.ask(
            what,
            channel ->
                new DataWatch(
                    channel,
                    readable,
                    listener,
                    failure -> AccessFailures.reason(endpoint, access, failure)));
    CompletableFuture<Optional<String>> established = watch.established();
    Optional<String> failure =
        established
            .completeOnTimeout(
                Optional.of("no response"), WATCH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .join();
    if (failure.isPresent()) {
      watch.close();
      throw new ClusterException(
          "cannot " + what + " through " + endpoint.uri() + ": " + failure.get());
    }
    return watch;
  }

  @Override
  public void close() {
    control.close();
  }
}
