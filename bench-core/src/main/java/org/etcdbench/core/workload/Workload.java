package org.etcdbench.core.workload;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.KeyWatches;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Stm;
import org.jspecify.annotations.Nullable;

/**
 * Generates the requests of a scenario. Thread-safe if each thread has its own {@link Request} or
 * {@link Requests}.
 */
public final class Workload {
  private static final byte[] NONE = {};

  private final Scenario scenario;
  private final @Nullable MixWorkload mixture;

  private final boolean turns;
  private final WorkerShare share;
  private final Keys keys;
  private final Values values;

  /** The highest key number from which a list can still read a full page. */
  private final long lastNumber;

  private final Request.@Nullable Page page;

  /** The number of requests after which the keys repeat; null if they do not. */
  private final @Nullable Integer keyCycle;

  /** Set before the first request is created. */
  private volatile long pastRevision;

  /**
   * Creates the workload of a scenario.
   *
   * @param keyPrefix prepended to every key; may be empty
   */
  public Workload(Scenario scenario, String keyPrefix) {
    this(scenario, keyPrefix, WorkerShare.ALL);
  }

  /** Creates one worker's workload. Each worker numbers its own requests from 0. */
  public Workload(Scenario scenario, String keyPrefix, WorkerShare share) {
    this(scenario.sent(), keyPrefix, false, share);
  }

  /**
   * Creates the workload of one call of a mix.
   *
   * @param turns whether keys are created and deleted; see {@link Turnover}
   */
  Workload(Scenario scenario, String keyPrefix, boolean turns, WorkerShare share) {
    this.share = share;
    this.scenario = scenario;
    this.turns = turns;
    this.mixture =
        scenario.mixed().isEmpty() || scenario.partOfMix()
            ? null
            : new MixWorkload(scenario, scenario.mixed().get(), keyPrefix, share);

    this.keys =
        new Keys(
            keyPrefix,
            scenario.data(),
            turns ? Turnover.numbers(scenario.data().keySpace()) : scenario.data().keySpace());
    this.keyCycle = scenario.keyWatches().map(KeyWatches::keys).orElse(null);
    this.values = new Values(scenario.data());
    this.lastNumber = Math.max(0, scenario.data().keySpace() - scenario.listed().orElse(1));
    this.page =
        scenario.operation().hasRange()
            ? new Request.Page(
                pageSize(scenario),
                scenario
                    .data()
                    .existingKeys()
                    .map(ExistingKeys::rangeEnd)
                    .orElseGet(keys::rangeEnd))
            : null;
  }

  private static int pageSize(Scenario scenario) {
    return scenario.operation().catchesUp()
        ? Math.toIntExact(scenario.data().keySpace())
        : scenario.listed().orElse(0);
  }

  /** Returns one workload per request type; just this one without a mix. */
  public List<Workload> eachKind() {
    return IntStream.range(0, kinds()).mapToObj(this::kind).toList();
  }

  /**
   * Sets the past revision for operations that {@link Operation#needsRevision need one}. Must be
   * called before any request is created.
   */
  public void pastAt(long revision) {
    eachKind().stream()
        .filter(kind -> kind.operation().needsRevision())
        .forEach(kind -> kind.pastRevision = revision);
  }

  /** Returns the revision set by {@link #pastAt}, or 0 if no operation needs one. */
  public long past() {
    return eachKind().stream().mapToLong(kind -> kind.pastRevision).max().orElseThrow();
  }

  /** Returns this worker's share of the scenario's requests. */
  public WorkerShare share() {
    return share;
  }

  /** Returns the key and value settings. */
  public Data data() {
    return scenario.data();
  }

  /** Returns the workload of one call of the mix, or this workload without a mix. */
  Workload kind(int kind) {
    return mixture == null ? this : mixture.kind(kind);
  }

  /** Returns whether this is a mix, in which even a single call has its own result row. */
  public boolean mixed() {
    return mixture != null;
  }

  /** How many kinds of request there are, at least 1. */
  public int kinds() {
    return mixture == null ? 1 : mixture.size();
  }

  /** Creates the reusable requests for one client. */
  public Requests newRequests() {
    return new Requests(this);
  }

  Request next(Requests requests, long own, int phase) {
    long index = share.amongAll(own);
    return mixture == null
        ? requests.fill(0, index, numberFor(index))
        : mixture.next(requests, index, phase);
  }

  /** Whether a request may change data. */
  public boolean writes() {
    return scenario.writes();
  }

  /** Returns one workload for each key set that must be prefilled. */
  public List<Workload> toPrefill() {
    if (mixture != null) {
      return mixture.toPrefill(scenario.mixed().orElseThrow());
    }
    return scenario.needsPrefill() ? List.of(this) : List.of();
  }

  /** Returns whether keys are created and deleted, so they must be reset before each load. */
  public boolean turns() {
    return turns;
  }

  public Operation operation() {
    return scenario.operation();
  }

  /** The keys that requests use. */
  public Keys keys() {
    return keys;
  }

  /** The values that are written, and that reads find. */
  public Values values() {
    return values;
  }

  /** Creates a reusable request for {@link #fill}. */
  public Request newRequest() {
    Operation operation = scenario.operation();
    byte[] value = operation.carriesValue() ? values.newBuffer(0) : NONE;
    Request request = new Request(operation, scenario.consistency(), newKeyBuffer(), value, page);
    request.at(pastRevision);
    if (data().existing() != null) {
      request.allowMissingKeys();
    }
    if (data().txnPuts() != null) {
      request.putInTxn(data().keysPerWrite());
    }
    if (scenario.inTxn()) {
      request.wrapInTxn();
    }
    return request;
  }

  private byte[] newKeyBuffer() {
    Stm stm = data().stm();
    if (stm != null) {
      return new byte[stm.keys() * keys.lengthBytes()];
    }
    if (data().txnPuts() != null) {
      return new byte[data().keysPerWrite() * keys.lengthBytes()];
    }
    return data()
        .existingKeys()
        .map(existing -> existing.from().getBytes(StandardCharsets.UTF_8))
        .orElseGet(keys::newBuffer);
  }

  /** Creates a linearizable list of all keys, with the given page size. */
  public Request listAll(int limit) {
    return new Request(
        Operation.LIST_ALL,
        Consistency.LINEARIZABLE,
        keys.key(0),
        NONE,
        new Request.Page(limit, keys.rangeEnd()));
  }

  /** Fills a request with the key and value for an index, reusing its buffers. */
  public void fill(Request request, long index) {
    fill(request, index, numberFor(index));
  }

  void fill(Request request, long index, long number) {
    if (request.txnPuts() > 0) {
      keys.writeConsecutive(index * request.txnPuts(), request.key());
    } else if (data().stm() != null) {
      keys.writeDistinct(index, request.key());
    } else if (data().existing() == null) {
      keys.write(number, request.key());
    }
    if (request.operation().carriesValue()) {
      if (values.lengths() > 1) {
        request.valueOf(values, index);
      }
      values.write(index, request.value());
    }
  }

  /** Returns the first key that the request with this index accesses, in a new array. */
  public byte[] keyOf(long index) {
    return keys.key(numberFor(index));
  }

  /** Returns the number of the first key that a request accesses. */
  long numberFor(long index) {
    if (!scenario.operation().hasRange()) {
      return keys.numberFor(keyCycle == null ? index : index % keyCycle);
    }
    return scenario.operation().coversAllKeys() ? 0 : Math.min(keys.numberFor(index), lastNumber);
  }
}
