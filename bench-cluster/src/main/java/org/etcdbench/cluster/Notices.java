package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.etcdbench.core.time.Time;

/**
 * A local record of the keys seen under a prefix, including deleted ones. Watches every member, so
 * that a stalled member delays no updates. Thread-safe.
 */
public final class Notices {
  private final Calls calls;
  private final ByteString prefix;
  private final Time time;
  private final Map<String, Notice> seen = new ConcurrentHashMap<>();
  private final Set<MemberLink> watched = ConcurrentHashMap.newKeySet();
  private volatile CountDownLatch change = new CountDownLatch(1);

  /**
   * A key that is written once.
   *
   * @param revision the revision of the write
   * @param seenNs the clock reading when the key was first seen
   * @param gone whether the key has since been deleted or has expired
   */
  public record Notice(String text, long revision, long seenNs, boolean gone) {
    private Notice removed() {
      return new Notice(text, revision, seenNs, true);
    }
  }

  Notices(Calls calls, String prefix, Time time) {
    this.calls = calls;
    this.prefix = ByteString.copyFromUtf8(prefix);
    this.time = time;
  }

  /** Returns the named notice, or empty if it was never seen. */
  public Optional<Notice> get(String name) {
    return Optional.ofNullable(seen.get(name));
  }

  /** Whether the notice was ever seen, even if since deleted. */
  public boolean came(String name) {
    return seen.containsKey(name);
  }

  /** Whether the notice was seen and then deleted. */
  public boolean gone(String name) {
    return get(name).filter(Notice::gone).isPresent();
  }

  /** Waits for a condition, checked on each change and every second. False on timeout. */
  public boolean await(BooleanSupplier condition, Duration limit) throws InterruptedException {
    long beganNs = time.nanoTime();
    for (CountDownLatch next = change; !condition.getAsBoolean(); next = change) {
      if (time.nanoTime() - beganNs > limit.toNanos()) {
        return false;
      }
      var unused = next.await(1, TimeUnit.SECONDS);
    }
    return true;
  }

  /** Starts a watch on each member that lacks one. Must not be called concurrently. */
  void connect() throws ClusterException {
    List<MemberLink> members = calls.members().links();
    if (watched.containsAll(members)) {
      return;
    }
    RangeRequest all =
        RangeRequest.newBuilder().setKey(prefix).setRangeEnd(KeyRange.prefixEnd(prefix)).build();
    RangeResponse now =
        calls.any(
            "look for other workers",
            channel ->
                Calls.within(Calls.SHORT_TIMEOUT, KVGrpc.newBlockingStub(channel)).range(all));
    long revision = now.getHeader().getRevision();
    Set<String> there = now.getKvsList().stream().map(this::name).collect(Collectors.toSet());
    now.getKvsList().forEach(this::written);
    seen.keySet().stream()
        .filter(name -> !there.contains(name))
        .forEach(name -> deleted(name, revision));
    changed();
    WatchRequest request =
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(prefix)
                    .setRangeEnd(all.getRangeEnd())
                    .setStartRevision(revision + 1))
            .build();
    for (MemberLink member : members) {
      if (watched.add(member)) {
        var unused =
            member.blocking(
                channel -> {
                  WatchGrpc.newStub(channel).watch(new Changes(member)).onNext(request);
                  return true;
                });
      }
    }
  }

  private String name(KeyValue pair) {
    return pair.getKey().substring(prefix.size()).toStringUtf8();
  }

  /** The first write wins, so a lost worker stays lost even if it returns. */
  private void written(KeyValue pair) {
    seen.putIfAbsent(
        name(pair),
        new Notice(pair.getValue().toStringUtf8(), pair.getModRevision(), time.nanoTime(), false));
  }

  private void deleted(String name, long revision) {
    seen.computeIfPresent(
        name, (key, known) -> known.revision() <= revision ? known.removed() : known);
  }

  private synchronized void changed() {
    CountDownLatch past = change;
    change = new CountDownLatch(1);
    past.countDown();
  }

  private final class Changes implements StreamObserver<WatchResponse> {
    private final MemberLink member;

    Changes(MemberLink member) {
      this.member = member;
    }

    @Override
    public void onNext(WatchResponse response) {
      for (Event event : response.getEventsList()) {
        if (event.getType() == Event.EventType.PUT) {
          written(event.getKv());
        } else {
          deleted(name(event.getKv()), event.getKv().getModRevision());
        }
      }
      changed();
      if (response.getCanceled()) {
        onCompleted();
      }
    }

    @Override
    public void onError(Throwable failure) {
      onCompleted();
    }

    @Override
    public void onCompleted() {
      watched.remove(member);
    }
  }
}
