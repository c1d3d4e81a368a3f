package org.etcdbench.cluster;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.MemberEntry;
import org.jspecify.annotations.Nullable;

/** A scriptable cluster with members m1, m2, …. Initially m1 leads in term 2. */
public final class FakeCluster implements Cluster, ControlPlane {
  private static final Long QUOTA_BYTES = 8L << 30;

  private final List<Endpoint> endpoints;
  private final Deque<Leadership> leaderships = new ArrayDeque<>();
  private final Deque<ClusterSnapshot> snapshots = new ArrayDeque<>();
  private final Map<String, String> gone = new ConcurrentSkipListMap<>();
  private final ConcurrentSkipListSet<String> silent = new ConcurrentSkipListSet<>();
  private final SortedMap<String, Integer> prefilled = new ConcurrentSkipListMap<>();
  private volatile Leadership leadership = new Leadership("m1", 2);
  private volatile List<String> complaints = List.of();
  private final Map<String, Long> applied = new ConcurrentSkipListMap<>();
  private volatile long committed = 1;
  private volatile long sizeBytes;
  private volatile Runnable tidying = () -> {};
  private volatile @Nullable String untidy;
  private volatile @Nullable String unwritable;
  private volatile @Nullable String unreadable;
  private volatile List<String> done = List.of();
  private volatile boolean closed;
  private volatile String keyPrefix = "/p/";
  private volatile int comparisons;

  public FakeCluster(int members) {
    this.endpoints =
        IntStream.rangeClosed(1, members)
            .mapToObj(i -> new Endpoint("m" + i, URI.create("http://localhost:" + i)))
            .toList();
  }

  /** Sets the current leader and term. */
  public void lead(String leader, long term) {
    leadership = new Leadership(leader, term);
  }

  /** Queues leadership responses that take precedence over {@link #lead} until consumed. */
  public void answerNext(Leadership... next) {
    leaderships.addAll(List.of(next));
  }

  /** Queues the next snapshots to return. */
  public void lookNext(ClusterSnapshot... next) {
    snapshots.addAll(List.of(next));
  }

  /** Sets the errors that every member reports in its status. */
  public void complain(String... errors) {
    complaints = List.of(errors);
  }

  /** Sets every member's database size. */
  public void grow(long dbSizeBytes) {
    sizeBytes = dbSizeBytes;
  }

  /** Sets the committed and applied index of every member. */
  public void commit(long index) {
    committed = index;
    applied.clear();
  }

  /** Sets the applied index of one member. */
  public void apply(String member, long index) {
    applied.put(member, index);
  }

  /** Marks a member as exited for the given reason. */
  public void kill(String member, String how) {
    gone.put(member, how);
  }

  /** Sets whether a member is unresponsive. */
  public void silence(String member, boolean silence) {
    if (silence) {
      silent.add(member);
    } else {
      silent.remove(member);
    }
  }

  /** Makes this a managed cluster. */
  public void isOurs() {
    keyPrefix = "";
  }

  /** Returns how often data hashes were requested. */
  public int comparisons() {
    return comparisons;
  }

  /** Sets an action to run on each cleanup. */
  public void whenTidied(Runnable action) {
    tidying = action;
  }

  /** Makes the prefill fail with this reason. */
  public void cannotBePrefilled(String reason) {
    unwritable = reason;
  }

  /** Makes saving the logs fail with this reason. */
  public void cannotKeepLogs(String reason) {
    unreadable = reason;
  }

  /** Sets the message that the cleanup returns. */
  public void doneWhenTidied(String sentence) {
    done = List.of(sentence);
  }

  /** Makes the cleanup fail with this reason, or succeed if it is null. */
  public void cannotBeTidied(@Nullable String reason) {
    untidy = reason;
  }

  /** The keys that were written before the load, and the size of their values. */
  public SortedMap<String, Integer> prefilled() {
    return prefilled;
  }

  public boolean closed() {
    return closed;
  }

  @Override
  public List<Endpoint> endpoints() {
    return endpoints;
  }

  @Override
  public Access access() {
    return Access.OPEN;
  }

  @Override
  public Tokens tokens() {
    return Tokens.NONE;
  }

  @Override
  public ControlPlane control() {
    return this;
  }

  @Override
  public synchronized ClusterSnapshot snapshot(boolean compareData) {
    comparisons += compareData ? 1 : 0;
    return snapshots.isEmpty() ? look(List.of()) : snapshots.remove();
  }

  /** Returns a snapshot of the current state with these alarms; null means unknown. */
  public ClusterSnapshot look(@Nullable List<ActiveAlarm> alarms) {
    List<MemberEntry> listed =
        endpoints.stream()
            .map(
                endpoint ->
                    new MemberEntry(
                        "id-" + endpoint.member(),
                        endpoint.member(),
                        List.of(),
                        List.of(endpoint.uri().toString()),
                        false))
            .toList();
    return new ClusterSnapshot(null, statuses(), List.of(), listed, alarms, null, "");
  }

  @Override
  public String keyPrefix() {
    return keyPrefix;
  }

  @Override
  public Optional<SharedHost> sharedHost() {
    return Optional.of(SharedHost.ofAll(endpoints(), "all on one machine"));
  }

  @Override
  public Map<String, String> gone() {
    return Map.copyOf(gone);
  }

  @Override
  public Map<String, URI> metricsUrls() {
    return Map.of();
  }

  @Override
  public void keepLogs(Path directory) throws IOException {
    String reason = unreadable;
    if (reason == null) {
      throw new UnsupportedOperationException("it logs nothing");
    }
    throw new IOException(reason);
  }

  @Override
  public List<MemberStatus> statuses() {
    return endpoints.stream().map(this::status).toList();
  }

  private MemberStatus status(Endpoint endpoint) {
    String name = endpoint.member();
    boolean answers = !silent.contains(name);
    return new MemberStatus(
        name,
        endpoint.uri().toString(),
        answers ? "id-" + name : "",
        answers ? "3.5.16" : "",
        answers && name.equals(leadership.leader()),
        false,
        leadership.term(),
        committed,
        applied.getOrDefault(name, committed),
        sizeBytes,
        sizeBytes,
        answers ? complaints : List.of("connection refused"),
        answers ? 1L : null,
        answers ? QUOTA_BYTES : null);
  }

  @Override
  public Leadership leadership() throws ClusterException {
    Leadership next = leaderships.isEmpty() ? leadership : leaderships.remove();
    if (next.leader().isEmpty()) {
      throw new ClusterException("no leader");
    }
    return next;
  }

  @Override
  public void prefill(long count, LongFunction<byte[]> keys, LongFunction<byte[]> values)
      throws ClusterException {
    String reason = unwritable;
    if (reason != null) {
      throw new ClusterException(reason);
    }
    for (long i = 0; i < count; i++) {
      prefilled.put(new String(keys.apply(i), StandardCharsets.UTF_8), values.apply(i).length);
    }
  }

  @Override
  public List<String> tidy(boolean hurry) throws ClusterException {
    tidying.run();
    String reason = untidy;
    if (reason != null) {
      throw new ClusterException(reason);
    }
    return done;
  }

  @Override
  public void close() {
    closed = true;
  }
}
