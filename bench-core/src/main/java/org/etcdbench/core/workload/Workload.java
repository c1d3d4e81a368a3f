package org.etcdbench.core.workload;

import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * Makes the requests of a scenario. Safe for use by several threads, each with its own {@link
 * Request} or {@link Requests}.
 */
public final class Workload {
  private static final byte[] NONE = {};

  private final Scenario scenario;
  private final @Nullable Mixture mixture;

  private final boolean turns;
  private final WorkerShare share;
  private final Keys keys;
  private final Values values;

  /** Behind it there would not be as many keys as a list is to read. */
  private final long lastNumber;

  private final Request.@Nullable Page page;

  /** Told before the first request is made. */
  private volatile long pastRevision;

  /**
   * The workload of a scenario.
   *
   * @param scenario operation and data
   * @param keyPrefix stands before every key; empty for none
   */
  public Workload(Scenario scenario, String keyPrefix) {
    this(scenario, keyPrefix, WorkerShare.ALL);
  }

  /** The same for one of several workers, which counts its own requests from 0. */
  public Workload(Scenario scenario, String keyPrefix, WorkerShare share) {
    this(scenario.sent(), keyPrefix, false, share);
  }

  /**
   * The workload of one kind of a mix.
   *
   * @param turns whether keys are made and deleted, see {@link Turnover}
   */
  Workload(Scenario scenario, String keyPrefix, boolean turns, WorkerShare share) {
    this.share = share;
    this.scenario = scenario;
    this.turns = turns;
    this.mixture =
        scenario.mixed().isEmpty() || scenario.partOfMix()
            ? null
            : new Mixture(scenario, scenario.mixed().get(), keyPrefix, share);

    this.keys =
        new Keys(
            keyPrefix,
            scenario.data(),
            turns ? Turnover.numbers(scenario.data().keySpace()) : scenario.data().keySpace());
    this.values = new Values(scenario.data());
    this.lastNumber = Math.max(0, scenario.data().keySpace() - scenario.listed().orElse(1));
    this.page =
        scenario.operation().hasRange()
            ? new Request.Page(pageSize(scenario), keys.behindLast())
            : null;
  }

  private static int pageSize(Scenario scenario) {
    return scenario.operation().catchesUp()
        ? Math.toIntExact(scenario.data().keySpace())
        : scenario.listed().orElse(0);
  }

  /** The workloads of all kinds of request; this one if all are alike. */
  public List<Workload> eachKind() {
    return IntStream.range(0, kinds()).mapToObj(this::kind).toList();
  }

  /**
   * Says which revision requests ask for that {@link Operation#needsRevision need one}; before any
   * is made.
   */
  public void pastAt(long revision) {
    eachKind().stream()
        .filter(kind -> kind.operation().needsRevision())
        .forEach(kind -> kind.pastRevision = revision);
  }

  /** What {@link #pastAt} said; 0, as etcd has it for the present, if no request needs it. */
  public long past() {
    return eachKind().stream().mapToLong(kind -> kind.pastRevision).max().orElseThrow();
  }

  /** Which of the scenario's requests it makes. */
  public WorkerShare share() {
    return share;
  }

  /** Sizes and number of its keys and values. */
  public Data data() {
    return scenario.data();
  }

  /** The workload of one kind of request; this one if all are alike. */
  Workload kind(int kind) {
    return mixture == null ? this : mixture.kind(kind);
  }

  /** Whether each kind of request has a row of its own, be it the only one. */
  public boolean mixed() {
    return mixture != null;
  }

  /** How many kinds of request there are, at least 1. */
  public int kinds() {
    return mixture == null ? 1 : mixture.size();
  }

  /** For one client, which sends one request at a time. */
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

  /**
   * What must be written before: of each set of keys that requests must find, the workload of one
   * kind that uses them.
   */
  public List<Workload> toPrefill() {
    if (mixture != null) {
      return mixture.toPrefill(scenario.mixed().orElseThrow());
    }
    return scenario.operation().needsKeys() ? List.of(this) : List.of();
  }

  /**
   * Whether its keys come and go, so that each load must begin with the same ones, and no others.
   */
  public boolean turns() {
    return turns;
  }

  /** What all requests ask. */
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

  /** A request that {@link #fill} can make into any of this workload. */
  public Request newRequest() {
    Operation operation = scenario.operation();
    byte[] value = operation.carriesValue() ? values.newBuffer(0) : NONE;
    Request request = new Request(operation, scenario.consistency(), keys.newBuffer(), value, page);
    request.at(pastRevision);
    return request;
  }

  /** A linearizable list of all its keys, in pages of this many. */
  public Request listAll(int limit) {
    return new Request(
        Operation.LIST_ALL,
        Consistency.LINEARIZABLE,
        keys.key(0),
        NONE,
        new Request.Page(limit, keys.behindLast()));
  }

  /** Makes the request the one with this index; allocates nothing. */
  public void fill(Request request, long index) {
    fill(request, index, numberFor(index));
  }

  void fill(Request request, long index, long number) {
    keys.write(number, request.key());
    if (request.operation().carriesValue()) {
      if (values.lengths() > 1) {
        request.valueOf(values, index);
      }
      values.write(index, request.value());
    }
  }

  /** The number of the key that the request with this index begins with. */
  long numberFor(long index) {
    if (!scenario.operation().hasRange()) {
      return keys.numberFor(index);
    }
    return scenario.operation().coversAllKeys() ? 0 : Math.min(keys.numberFor(index), lastNumber);
  }
}
