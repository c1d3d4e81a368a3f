package org.etcdbench.jmh.kubernetes;

import java.net.URI;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.time.Time;

/**
 * Simulates nodes, pods and controllers through a real API server, at the rates and sizes of the
 * {@code kubernetes} profile. Prints a line once the objects exist.
 */
public final class SimulatedNodes {
  private static final String CORE = "/api/v1/namespaces/default/";
  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/";
  private static final int PODS_PER_NODE = 30;
  private static final int OWNERS_PER_NODE = 10;
  private static final int CONTROLLERS = 10;
  private static final int EVENTS_PER_POD = 5;
  private static final int THREADS = 16;
  private static final DateTimeFormatter MICRO_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final int count;
  private final ApiClient api;
  private final Resource nodes;
  private final Resource nodeLeases;
  private final Resource elections;
  private final Resource pods;
  private final Resource owners;
  private final Resource events;
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(THREADS);
  private final CompletableFuture<Void> failure = new CompletableFuture<>();

  private SimulatedNodes(ApiClient api, int count) {
    this.api = api;
    this.count = count;
    String lease = "\"spec\":{\"holderIdentity\":\"holder\",\"renewTime\":\"" + now() + "\"}";
    String containers = "\"containers\":[{\"name\":\"c\",\"image\":\"i\"}]";
    nodes = Resource.sized(api, "/api/v1/nodes", "\"spec\":{}", 15 * 1024);
    nodeLeases = Resource.sized(api, LEASES + "kube-node-lease/leases", lease, 870);
    elections = Resource.sized(api, LEASES + "kube-system/leases", lease, 500);
    pods = Resource.sized(api, CORE + "pods", "\"spec\":{" + containers + "}", 10 * 1024);
    owners =
        Resource.sized(
            api,
            "/apis/apps/v1/namespaces/default/replicasets",
            "\"spec\":{\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{"
                + containers
                + "}}}",
            3 * 1024);
    events =
        Resource.sized(
            api,
            CORE + "events",
            "\"involvedObject\":{\"namespace\":\"default\"},\"reason\":\"Started\"",
            1024);
  }

  /** Arguments: the server's URL, its certificate, a token, the number of nodes, and seconds. */
  public static void main(String[] args) throws InterruptedException, ExecutionException {
    SimulatedNodes cluster =
        new SimulatedNodes(
            new ApiClient(URI.create(args[0]), Path.of(args[1]), args[2]),
            Integer.parseInt(args[3]));
    try {
      cluster.populate();
      cluster.start();
      System.out.println("ready");
      cluster.failure.completeOnTimeout(null, Long.parseLong(args[4]), TimeUnit.SECONDS).get();
    } finally {
      cluster.threads.shutdownNow();
    }
  }

  private static String now() {
    return MICRO_TIME.format(Time.SYSTEM.now());
  }

  private void populate() throws InterruptedException, ExecutionException {
    each(count, i -> nodes.create("node-" + i));
    each(count, i -> nodeLeases.create("node-" + i));
    each(CONTROLLERS, i -> elections.create("controller-" + i));
    each(OWNERS_PER_NODE * count, i -> owners.create("owner-" + i));
    each(PODS_PER_NODE * count, i -> pods.create("pod-" + i));
  }

  private void each(int objects, IntConsumer create)
      throws InterruptedException, ExecutionException {
    for (Future<?> done :
        IntStream.range(0, objects)
            .mapToObj(i -> threads.submit(() -> create.accept(i)))
            .toList()) {
      done.get();
    }
  }

  private void start() {
    every(
        0.1 * count,
        i -> nodeLeases.patch("node-" + i % count, "{\"spec\":{\"renewTime\":\"" + now() + "\"}}"));
    every(
        count / 300.0,
        i ->
            nodes.patch(
                "node-" + i % count + "/status",
                "{\"status\":{\"nodeInfo\":{\"bootID\":\"" + now() + "\"}}}"));
    every(
        CONTROLLERS / 2.0,
        i ->
            elections.patch(
                "controller-" + i % CONTROLLERS, "{\"spec\":{\"renewTime\":\"" + now() + "\"}}"));
    every(
        0.008 * count,
        i ->
            owners.patch(
                "owner-" + i % (OWNERS_PER_NODE * count) + "/status",
                "{\"status\":{\"observedGeneration\":" + (i + 1) + "}}"));
    every(0.004 * count, i -> podLife("new-" + i));
  }

  /**
   * Scheduling, three status changes, a graceful deletion, a last status, and the final deletion.
   */
  private void podLife(String name) {
    pods.create(name);
    api.create(
        pods.path() + "/" + name + "/binding",
        "{\"metadata\":{\"name\":\"" + name + "\"},\"target\":{\"name\":\"node-0\"}}");
    Stream.of("pulling", "created", "ready").forEach(state -> status(name, state));
    IntStream.range(0, EVENTS_PER_POD).forEach(event -> events.create(name + "." + event));
    pods.delete(name, 30);
    status(name, "stopped");
    pods.delete(name, 0);
  }

  private void status(String pod, String state) {
    pods.patch(pod + "/status", "{\"status\":{\"message\":\"" + state + "\"}}");
  }

  // a failure ends the program through the future
  @SuppressWarnings("FutureReturnValueIgnored")
  private void every(double perSec, IntConsumer action) {
    AtomicInteger number = new AtomicInteger();
    threads.scheduleAtFixedRate(
        () ->
            CompletableFuture.runAsync(() -> action.accept(number.getAndIncrement()), threads)
                .whenComplete(
                    (done, error) ->
                        Optional.ofNullable(error).ifPresent(failure::completeExceptionally)),
        0,
        Math.round(1e9 / perSec),
        TimeUnit.NANOSECONDS);
  }
}
