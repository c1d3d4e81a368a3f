package org.etcdbench.cluster.ssh;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.cluster.MemberHosts;
import org.etcdbench.core.result.MemberHost;
import org.etcdbench.core.time.Time;

/** Samples the hosts of a cluster at the start, once a second, and at the end. */
final class HostWatch implements MemberHosts.Watch {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final Time time;
  private final List<Watched> watched;
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean ended;

  private record Watched(
      RemoteLauncher.Place place, HostSampler sampler, HostUsage usage, List<HostSample> samples) {}

  private HostWatch(List<Watched> watched, Time time) {
    this.watched = watched;
    this.time = time;
  }

  static HostWatch start(List<RemoteLauncher.Place> places, HostPool pool, Time time) {
    Set<Integer> peerPorts =
        places.stream().map(place -> place.host().ports().peer()).collect(Collectors.toSet());
    int peers = (int) places.stream().map(place -> place.host().address()).distinct().count() - 1;
    HostWatch watch =
        new HostWatch(
            places.stream()
                .map(
                    place ->
                        new Watched(
                            place,
                            pool.sampler(place.host()),
                            new HostUsage(
                                place.host().facts().speedsBytesPerSec(),
                                peerPorts,
                                peers,
                                pool.longestRoundTripMs(place.host())),
                            new ArrayList<>()))
                .toList(),
            time);
    watch.forAll(watch::record);
    for (Watched one : watch.watched) {
      Thread thread = new Thread(() -> watch.follow(one), "host-watch");
      thread.setDaemon(true);
      watch.threads.add(thread);
      thread.start();
    }
    return watch;
  }

  private void follow(Watched one) {
    try {
      while (!ended) {
        time.sleep(PERIOD);
        record(one);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Watched record(Watched one) throws InterruptedException {
    Optional<HostSample> sample = one.sampler().sample();
    synchronized (one.samples()) {
      sample.ifPresent(one.samples()::add);
    }
    return one;
  }

  /** An interrupted run keeps the samples that it has. */
  private void forAll(Parallel.Task<Watched, Watched> task) {
    try {
      Parallel.collect(watched, task, failure -> {});
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public List<MemberHost> end() {
    close();
    forAll(this::record);
    List<MemberHost> hosts = new ArrayList<>();
    for (Watched one : watched) {
      synchronized (one.samples()) {
        hosts.add(
            new MemberHost(
                one.place().name(),
                one.place().host().name(),
                one.usage().of(one.samples()).orElse(null),
                null));
      }
    }
    return hosts;
  }

  @Override
  public void close() {
    ended = true;
    threads.forEach(Thread::interrupt);
  }
}
