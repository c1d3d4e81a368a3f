package org.etcdbench.cluster.ssh;

import static org.etcdbench.core.util.Units.MS_PER_S;
import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalAccess;
import org.etcdbench.cluster.local.MemberLog;
import org.etcdbench.cluster.local.Readiness;
import org.etcdbench.cluster.metrics.LifetimeReader;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MetricReading;

/**
 * The second half of the preflight: starts a single etcd on each host, times its WAL syncs, and
 * connects to it from this machine and from every other host. Using etcd itself needs no further
 * tools on the hosts, and tests the binary, the address and the certificates too.
 */
record Preflight(
    Deployment deployment, Path scratch, HostProblems problems, Consumer<String> warnings) {

  /** The median of the batches is used, so one stall does not make a disk look slow. */
  private static final int BATCHES = 3;

  private static final int WRITES_PER_BATCH = 15;
  private static final int VALUE_BYTES = 256;
  private static final int HANDSHAKES = 5;
  private static final int CONNECT_TIMEOUT_MS = 5_000;

  private record Probe(RemoteLauncher launcher, RemoteMember member) {
    Host host() {
      return member.host();
    }
  }

  /** One host's measured disk and network latencies. */
  record Timings(
      Host host, double syncMs, double generatorRoundTripMs, Map<String, Double> roundTripMs) {}

  /** Returns the timings of the hosts without a problem, in order. */
  List<Timings> run(List<Host> hosts) throws ClusterException, InterruptedException {
    List<Probe> probes = Parallel.collect(hosts, this::start, problems::add);
    Map<String, Map<String, Double>> roundTrips = new ConcurrentHashMap<>();
    Map<String, Double> fromHere = new ConcurrentHashMap<>();
    List<Probe> reached =
        Parallel.collect(
            probes,
            probe -> {
              roundTrips.put(probe.host().name(), roundTripsFrom(probe.host(), probes));
              MemberPorts ports = probe.host().ports();
              fromHere.put(probe.host().name(), roundTripFromHere(probe, ports.client()));
              if (ports.http() != null) {
                var unused = roundTripFromHere(probe, ports.metrics());
              }
              return probe;
            },
            problems::add);
    LifetimeReader metrics = new LifetimeReader(deployment.access().access(), deployment.time());
    List<Timings> timings = new ArrayList<>();
    SyncTimes.measureMs(reached, probe -> syncMs(probe, metrics), problems::add)
        .forEach(
            (probe, syncMs) ->
                timings.add(
                    new Timings(
                        probe.host(),
                        syncMs,
                        Objects.requireNonNull(fromHere.get(probe.host().name())),
                        Objects.requireNonNull(roundTrips.get(probe.host().name())))));
    Parallel.collect(probes, this::stop, problems::add);
    return timings;
  }

  private Probe start(Host host) throws ClusterException, InterruptedException {
    // a single member elects itself after one heartbeat interval
    RemoteLauncher launcher =
        new RemoteLauncher(
            deployment,
            "preflight",
            scratch.resolve(host.ssh().runName()),
            List.of("--heartbeat-interval=10", "--election-timeout=100"),
            Map.of(),
            false,
            List.of());
    RemoteLauncher.Place place = new RemoteLauncher.Place(0, host);
    RemoteMember member =
        launcher.start(
            place,
            deployment.members().etcd().path(),
            Map.of(place.name(), launcher.peerUrl(place)),
            false);
    member.awaitListening();
    requireRunning(member);
    return new Probe(launcher, member);
  }

  private static void requireRunning(RemoteMember member) throws HostException {
    if (member.gone().isPresent()) {
      throw member
          .host()
          .problem("etcd does not start: " + new MemberLog(member.log()).telltaleLines());
    }
  }

  private Probe stop(Probe probe) throws HostException, InterruptedException {
    probe.launcher().discard(new RemoteLauncher.Place(0, probe.host()));
    if (!probe.member().awaitEnd()) {
      throw probe
          .host()
          .problem(
              "cannot stop etcd, so the host could not clean up after a run; kill process "
                  + probe.member().pid());
    }
    return probe;
  }

  private Map<String, Double> roundTripsFrom(Host host, List<Probe> probes)
      throws HostException, InterruptedException {
    List<Host> others =
        probes.stream().map(Probe::host).filter(other -> !other.equals(host)).toList();
    List<String> results =
        host.reach(
            others.stream()
                .map(other -> InetSocketAddress.createUnresolved(other.ip(), other.ports().peer()))
                .toList());
    Map<String, Double> roundTrips = new LinkedHashMap<>();
    List<String> closed = new ArrayList<>();
    for (int i = 0; i < others.size(); i++) {
      Host other = others.get(i);
      Host.roundTripMs(results.get(i)).ifPresent(ms -> roundTrips.put(other.name(), ms));
      if (results.get(i).equals(Host.CLOSED)) {
        closed.add(other.name() + " at " + other.authority(other.ports().peer()));
      }
    }
    if (!closed.isEmpty()) {
      problems.add(
          host.problem(
              "cannot connect to "
                  + String.join(", ", closed)
                  + "; open the peer port between the hosts, or choose other addresses with address=IP"));
    } else if (roundTrips.size() < others.size()) {
      warnings.accept(
          host.name()
              + " has no bash, so "
              + (results.contains("open")
                  ? "its round-trip times were not measured"
                  : "its connections to the other hosts were not checked"));
    }
    return roundTrips;
  }

  private double roundTripFromHere(Probe probe, int port) throws HostException {
    Host host = probe.host();
    long bestNs = Long.MAX_VALUE;
    for (int i = 0; i < HANDSHAKES; i++) {
      try (Socket socket = new Socket(Proxy.NO_PROXY)) {
        long startedNs = deployment.time().nanoTime();
        socket.connect(new InetSocketAddress(host.address(), port), CONNECT_TIMEOUT_MS);
        bestNs = Math.min(bestNs, deployment.time().nanoTime() - startedNs);
      } catch (IOException e) {
        requireRunning(probe.member());
        throw host.problem(
            "this machine cannot connect to "
                + host.authority(port)
                + " ("
                + e.getMessage()
                + "), and load never goes through SSH; open that port, choose another address with address=IP, or run etcd-bench in the hosts' network");
      }
    }
    return bestNs / NS_PER_MS;
  }

  private double syncMs(Probe probe, LifetimeReader metrics)
      throws ClusterException, InterruptedException {
    List<Endpoint> endpoint = List.of(probe.member().endpoint());
    URI page = probe.launcher().metricsUrl(new RemoteLauncher.Place(0, probe.host()));
    Access access = new Access(deployment.access().access().tls(), null);
    try (GrpcControlPlane control = new GrpcControlPlane(endpoint, access, deployment.time())) {
      new Readiness(endpoint, LocalAccess.OPEN, deployment.time(), Duration.ZERO)
          .await(control, probe.member()::requireRunning);
      double[] meansMs = new double[BATCHES];
      MetricReading.Histogram before = syncs(metrics, page);
      for (int batch = 0; batch < BATCHES; batch++) {
        for (int i = 0; i < WRITES_PER_BATCH; i++) {
          control.writeHistory(1, index -> new byte[] {'k'}, index -> new byte[VALUE_BYTES]);
        }
        MetricReading.Histogram after = syncs(metrics, page);
        meansMs[batch] =
            MS_PER_S * (after.sum() - before.sum()) / Math.max(1, after.count() - before.count());
        before = after;
      }
      Arrays.sort(meansMs);
      return meansMs[BATCHES / 2];
    } catch (ClusterException | IOException e) {
      throw probe.host().problem("cannot measure the disk: " + e.getMessage());
    }
  }

  private static MetricReading.Histogram syncs(LifetimeReader metrics, URI page)
      throws IOException, InterruptedException {
    return metrics
        .read(page)
        .histogram(EtcdMetric.WAL_SYNC.id())
        .orElseThrow(() -> new IOException("etcd does not report " + EtcdMetric.WAL_SYNC));
  }
}
