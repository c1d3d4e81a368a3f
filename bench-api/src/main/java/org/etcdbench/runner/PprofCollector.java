package org.etcdbench.runner;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.metrics.PageClient;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.store.AtomicFile;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.PprofKind;

/** Profiles every member during the measured iteration of one run. */
final class PprofCollector implements RunListener {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Time time;
  private final List<Member> members = new ArrayList<>();
  private final Map<String, PageClient.Response> files = new ConcurrentHashMap<>();
  private CompletableFuture<Void> requests = CompletableFuture.completedFuture(null);
  private volatile boolean loading;

  PprofCollector(Time time) {
    this.time = time;
  }

  private record Member(String name, URI url, PageClient client) {}

  @Override
  public void clusterReady(Cluster cluster) {
    PageClient client = new PageClient(time, TIMEOUT, cluster.access().tls().sslContext());
    cluster.metricsUrls().forEach((name, url) -> members.add(new Member(name, url, client)));
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    loading = kind == IterationResult.Kind.MEASUREMENT;
    if (loading) {
      members.forEach(member -> requests = CompletableFuture.allOf(requests, profile(member, 1)));
    }
  }

  @Override
  public void iterationEnded(Scenario scenario, IterationResult iteration) {
    loading = false;
    // keeps the clients connected until the heap profiles are taken; save reports any failure
    requests.exceptionally(failure -> null).join();
  }

  /** The length of a load may be unknown, so the CPU is profiled one second at a time. */
  private CompletableFuture<Void> profile(Member member, int second) {
    return fetch(member, "profile?seconds=1", "-" + second + PprofKind.CPU.suffix())
        .thenCompose(
            done ->
                loading
                    ? profile(member, second + 1)
                    : fetch(member, "heap?gc=1", PprofKind.HEAP.suffix()));
  }

  private CompletableFuture<Void> fetch(Member member, String page, String suffix) {
    return member
        .client()
        .fetch(member.url().resolve("/debug/pprof/" + page))
        .thenAccept(response -> files.put(member.name() + suffix, response));
  }

  /** Saves the profiles. Saves none if a request failed, since that would distort the shares. */
  void save(Path directory) throws IOException, InterruptedException {
    Map<Path, byte[]> contents = new HashMap<>();
    try {
      requests.get();
      for (Map.Entry<String, PageClient.Response> file : files.entrySet()) {
        contents.put(directory.resolve(file.getKey()), file.getValue().bytes());
      }
    } catch (ExecutionException | IOException e) {
      throw new IOException("cannot read a member's /debug/pprof: " + e.getMessage(), e);
    }
    if (contents.isEmpty()) {
      throw new IOException("the test failed before its measurement began");
    }
    for (Map.Entry<Path, byte[]> file : contents.entrySet()) {
      AtomicFile.replace(file.getKey(), file.getValue());
    }
  }
}
