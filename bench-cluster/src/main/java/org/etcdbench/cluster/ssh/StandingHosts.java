package org.etcdbench.cluster.ssh;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.cluster.local.StandingClusters;
import org.etcdbench.cluster.local.StandingMember;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Starts the members of {@code cluster up} on hosts. A file in the cluster's local directory says
 * where they are, so that {@code cluster down} can remove them.
 */
public final class StandingHosts implements StandingClusters.Elsewhere, AutoCloseable {
  private static final String FILE = "hosts.json";
  private static final Pattern RUN = Pattern.compile("run-\\p{XDigit}+-\\d+");
  private static final JsonMapper MAPPER =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  /**
   * The content of the file.
   *
   * @param config the absolute path of the SSH configuration; null for the user's own
   */
  record Stored(@Nullable String config, List<Run> runs) {}

  /** A connection's directory on a host. */
  record Run(SshHost host, String name) {}

  private final SshSettings settings;
  private final EtcdBinary etcd;
  private final boolean chosenByPath;
  private final SshClusters.Context context;
  private @Nullable SshClusters clusters;
  private @Nullable SshCluster cluster;

  /**
   * Does not connect yet.
   *
   * @param settings one member is started on each of its hosts
   * @param chosenByPath whether the user named the binary, so that no other build may replace it
   */
  public StandingHosts(
      SshSettings settings, EtcdBinary etcd, boolean chosenByPath, SshClusters.Context context) {
    this.settings = settings;
    this.etcd = etcd;
    this.chosenByPath = chosenByPath;
    this.context = context;
  }

  @Override
  public List<StandingMember> start(LocalSettings local, Path directory, StandingClusters.Life life)
      throws ClusterException, IOException, InterruptedException {
    int size = settings.hosts().size();
    SshMembers members =
        new SshMembers(
            etcd,
            chosenByPath,
            List.of(),
            local.args(),
            local.security(),
            local.failedLogs(),
            local.env());
    SshClusters connected = SshClusters.connect(settings, members, HostNeeds.NONE, size, context);
    clusters = connected;
    boolean outlives = life == StandingClusters.Life.OUTLIVES_US;
    SshCluster started = connected.start(size, 1, outlives);
    cluster = started;
    started.control().close();
    Path config = settings.config();
    List<Host> hosts = connected.connectedHosts();
    MAPPER.writeValue(
        directory.resolve(FILE).toFile(),
        new Stored(
            config == null ? null : config.toAbsolutePath().toString(),
            hosts.stream().map(host -> new Run(host.ssh().host(), host.ssh().runName())).toList()));
    if (outlives) {
      // detach only after writing the file, so that the lease or the file always tracks the members
      Parallel.each(hosts, host -> host.store(".", Map.of("keep", "")));
    }
    return started.members().stream()
        .map(
            member ->
                new StandingMember(
                    member.endpoint().member(),
                    member.endpoint().uri(),
                    member.pid(),
                    member.host().name()))
        .toList();
  }

  /** Whether any member that this has started is still running. */
  public boolean running() {
    return cluster != null
        && cluster.members().stream().anyMatch(member -> member.gone().isEmpty());
  }

  /** Disconnects. Members stop unless they were started to outlive this process. */
  @Override
  public void close() {
    if (clusters != null) {
      clusters.disconnect();
    }
  }

  /** The clusters that this user has started with {@code cluster up}, here or on hosts. */
  public static StandingClusters clustersOfUser(Map<String, String> environment, Time time) {
    return new StandingClusters(
        EtcdBinaries.defaultCacheDir(environment).resolve("clusters"),
        time,
        remover(environment, time));
  }

  /** Removes the members of a cluster from its hosts. It does nothing for a local cluster. */
  public static StandingClusters.Remover remover(Map<String, String> environment, Time time) {
    return directory -> {
      Path file = directory.resolve(FILE);
      if (Files.exists(file)) {
        remove(file, environment, time);
      }
    };
  }

  private static void remove(Path file, Map<String, String> environment, Time time)
      throws ClusterException, IOException, InterruptedException {
    Stored stored = MAPPER.readValue(file.toFile(), Stored.class);
    if (!stored.runs().stream().allMatch(run -> RUN.matcher(run.name()).matches())) {
      throw new ClusterException(file + " refers to a directory that etcd-bench did not create");
    }
    try (Connections connections =
        Connections.create(
            stored.config() == null ? null : Path.of(stored.config()), environment, time)) {
      Parallel.each(
          stored.runs(),
          run ->
              connections
                  .logIn(run.host(), run.name())
                  .run("remove the member", List.of("discard_run")));
    } catch (ClusterException e) {
      throw new ClusterException(
          e.getMessage()
              + "\nRepeat the command when the host is back. If it no longer exists, delete "
              + file
              + " first.",
          e);
    }
  }
}
