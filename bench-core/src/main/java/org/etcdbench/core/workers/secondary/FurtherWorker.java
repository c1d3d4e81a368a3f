package org.etcdbench.core.workers.secondary;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.TlsChoice;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.load.ScenarioDrivers;
import org.etcdbench.core.run.scenario.GeneratorWarmup;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workers.Order;
import org.etcdbench.core.workers.Round;
import org.etcdbench.core.workers.SharedLoad;
import org.etcdbench.core.workload.WorkerShare;
import org.jspecify.annotations.Nullable;

/** A secondary worker, which sends its share of the load as directed by worker 1. */
public final class FurtherWorker {
  private final Crew crew;
  private final List<URI> existing;
  private final Access access;
  private final @Nullable Published published;
  private @Nullable Members fetched;
  private final Time time;
  private final Map<SharedLoad, SecondaryWorkerLoad> loads = new HashMap<>();
  private final List<GrpcControlPlane> controls = new ArrayList<>();

  /**
   * Creates a worker.
   *
   * @param existing the allowed client URLs; empty for local members that worker 1 starts
   */
  public FurtherWorker(Crew crew, List<URI> existing, Access access, Time time) {
    this(crew, existing, access, null, time);
  }

  /** Creates a worker for managed members on other machines. */
  public FurtherWorker(Crew crew, Published members, Time time) {
    this(crew, List.of(), Access.OPEN, members, time);
  }

  private FurtherWorker(
      Crew crew, List<URI> existing, Access access, @Nullable Published published, Time time) {
    this.crew = crew;
    this.existing = List.copyOf(existing);
    this.access = access;
    this.published = published;
    this.time = time;
  }

  /** The client URLs that members can have, and how to authenticate to them. */
  public record Members(List<URI> urls, Access access) {}

  /** Fetches the member details that worker 1 publishes before its first order. */
  public interface Published {
    /** Called at most once if it succeeds. */
    Members fetch() throws ClusterException, InterruptedException;
  }

  /**
   * Executes orders until worker 1 finishes.
   *
   * @throws ClusterException if the run ended early
   */
  public void run(Plan plan) throws ClusterException, InterruptedException {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      boolean secured =
          plan.security().tls() || existing.stream().map(Endpoint::of).anyMatch(Endpoint::secured);
      attempt(() -> GeneratorWarmup.alone(plan, time, secured));
      while (true) {
        Round round = crew.nextRound();
        Optional<Order> order = round.awaitOrder();
        if (order.isEmpty()) {
          break;
        }
        attempt(() -> take(order.get(), round, threads));
      }
    } finally {
      threads.shutdownNow();
      disconnect();
    }
    Optional<String> failure = crew.failure();
    if (failure.isPresent()) {
      throw new ClusterException(failure.get());
    }
  }

  private interface Step {
    void run() throws ClusterException, InterruptedException;
  }

  /** Reports a failure instead of throwing, so that worker 1 can save the result first. */
  private void attempt(Step step) {
    try {
      step.run();
    } catch (ClusterException e) {
      crew.fail(String.valueOf(e.getMessage()));
    } catch (RuntimeException | OutOfMemoryError e) {
      crew.fail(e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void take(Order order, Round round, Executor threads)
      throws ClusterException, InterruptedException {
    if (loads.keySet().stream().anyMatch(load -> load.position() != order.load().position())) {
      disconnect();
    }
    int senders = SharedLoad.senders(order.load().scenario(), crew.seat().workers());
    if (crew.seat().index() >= senders) {
      round.ready();
      return;
    }
    if (published != null && fetched == null) {
      fetched = published.fetch();
    }
    requireAllowedTargets(order);
    SecondaryWorkerLoad known = loads.get(order.load());
    SecondaryWorkerLoad load =
        known == null ? connect(order, new WorkerShare(crew.seat().index(), senders)) : known;
    loads.put(order.load(), load);
    threads.execute(() -> attempt(() -> load.execute(order, round)));
  }

  /**
   * Rejects unexpected targets, so that write access to the rendezvous cluster cannot redirect a
   * worker's load or credentials.
   */
  private void requireAllowedTargets(Order order) throws ClusterException {
    Stream<URI> urls = order.pinned().stream().map(Endpoint::uri);
    boolean allowed =
        existing.isEmpty()
            ? urls.allMatch(
                url ->
                    fetched == null
                        ? "127.0.0.1".equals(url.getHost())
                        : fetched.urls().contains(url))
            : urls.allMatch(existing::contains)
                && order.load().keyPrefix().startsWith("/etcd-bench/");
    if (!allowed) {
      throw new ClusterException(
          "the worker refused to send requests to members or keys that it was not started for");
    }
  }

  private SecondaryWorkerLoad connect(Order order, WorkerShare share)
      throws ClusterException, InterruptedException {
    Access credentials = fetched == null ? access : fetched.access();
    GrpcControlPlane control =
        new GrpcControlPlane(order.pinned().stream().distinct().toList(), credentials, time);
    controls.add(control);
    control.authenticate();
    Scenario scenario = order.load().scenario();
    TlsChoice tls =
        existing.isEmpty()
            ? TlsChoice.ofManaged(credentials.tls(), order.pinned())
            : TlsChoice.ofExisting(credentials.tls(), existing.stream().map(Endpoint::of).toList());
    Driver driver =
        ScenarioDrivers.open(
            scenario,
            new DriverSettings(
                scenario.deadline(),
                credentials,
                control.tokens(),
                DriverSettings.PROBE_KEY,
                tls.provider()),
            OptionalLong.empty(),
            existing.isEmpty(),
            !existing.isEmpty(),
            time);
    return new SecondaryWorkerLoad(order, share, driver, tls, control, time);
  }

  private void disconnect() {
    loads.values().forEach(SecondaryWorkerLoad::close);
    loads.clear();
    controls.forEach(GrpcControlPlane::close);
    controls.clear();
  }
}
