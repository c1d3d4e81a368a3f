package org.etcdbench.cli.cluster;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.options.EtcdOptions;
import org.etcdbench.cli.options.EtcdctlVariables;
import org.etcdbench.cli.options.HostOptions;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.cluster.local.StandingCluster;
import org.etcdbench.cluster.local.StandingClusters;
import org.etcdbench.cluster.local.StandingClusters.Life;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.cluster.ssh.SshClusters;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.cluster.ssh.StandingHosts;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.result.derived.MemberSetups;
import org.etcdbench.core.scenario.EtcdArgs;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.report.write.OperatorFormat;
import org.etcdbench.runner.LocalEtcd;
import org.etcdbench.runner.OpenFilesCheck;
import org.etcdbench.runner.OtherEtcdCheck;
import org.etcdbench.runner.RunRefusedException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Starts a test cluster. */
@Command(
    name = "up",
    description =
        "Start a test cluster, on this machine or on hosts, and print how to connect to it. The cluster runs until 'cluster down'.")
@Usage(
    examples = {
      "etcd-bench cluster up --members 5",
      "etcd-bench cluster up --name secure --tls --auth"
    },
    commonOptions = {
      "--members",
      "--name",
      "--etcd-version",
      "--etcd-arg",
      "--tls",
      "--auth",
      "--hosts",
      "--foreground"
    })
public final class UpCommand implements Callable<Integer> {
  private static final Duration POLL = Duration.ofMillis(500);

  /** Limits the wait for a concurrent {@code cluster down} to delete the data. */
  private static final int MAX_POLLS = 20;

  private static final int MAX_MEMBERS = 9;

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private EtcdOptions etcdOptions;
  @Mixin private HostOptions hosts = new HostOptions();
  @Mixin private OutputOption output;

  @Option(
      names = "--members",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of members (1..9). Default: ${DEFAULT-VALUE}.")
  private int members = 3;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = TestClusters.DEFAULT_NAME,
      description = "Name of the cluster. Default: ${DEFAULT-VALUE}.")
  private String name = TestClusters.DEFAULT_NAME;

  @Option(
      names = "--etcd-arg",
      paramLabel = "ARG",
      description = "Additional etcd argument for every member. May be repeated.")
  private List<String> etcdArgs = new ArrayList<>();

  @Option(
      names = "--tls",
      description = "Enable TLS with client certificates. All certificates are generated.")
  private boolean tls;

  @Option(
      names = "--auth",
      description = "Enable authentication. The only user is root, with a generated password.")
  private boolean auth;

  @Option(
      names = "--foreground",
      description =
          "Run in the foreground until Ctrl-C. The members stop whenever this command exits.")
  private boolean foreground;

  public UpCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    output.format();
    if (members < 1 || members > MAX_MEMBERS) {
      throw new UsageException(
          "--members must be >= 1 and <= " + MAX_MEMBERS + ", got: " + members);
    }
    hosts.check(tls);
    OpenFilesCheck.requireForMembers(members);
    StandingClusters clusters = TestClusters.of(surroundings);
    try {
      requireNew(clusters);
      return hosts.given() ? upOnHosts(clusters) : upHere(clusters);
    } catch (RunRefusedException e) {
      throw e;
    } catch (IllegalArgumentException e) {
      throw new UsageException("--" + e.getMessage());
    }
  }

  private void requireNew(StandingClusters clusters) throws ClusterException {
    if (clusters.find(name).isPresent()) {
      throw new FailedException(
          "a cluster named "
              + name
              + " already exists; stop it with '"
              + launcher()
              + " cluster down"
              + nameOption()
              + "', or choose another --name",
          null);
    }
  }

  private int upHere(StandingClusters clusters) throws ClusterException, InterruptedException {
    if (!hosts.otherEtcd().given()) {
      OtherEtcdCheck.require(surroundings.environment());
    }
    LocalEtcd local = etcdOptions.local();
    EtcdBinary etcd =
        local.find("", compacts(), surroundings.environment(), Messages.of(spec)::progress);
    Messages.of(spec).progress("starting " + members + " members");
    StandingCluster cluster =
        clusters.up(
            name,
            members,
            settings(etcd, local, tls),
            local.chosenBuild(etcd, surroundings.environment()),
            life());
    return foreground
        ? runInForeground(clusters, cluster, () -> cluster.running() > 0)
        : printConnectionInfo(cluster);
  }

  private int upOnHosts(StandingClusters clusters) throws ClusterException, InterruptedException {
    SshSettings all =
        hosts.settings(HostSetup.Order.FIXED, etcdOptions.workDir(), Messages.of(spec)::warning);
    if (members > all.hosts().size()) {
      throw new UsageException(
          members
              + " members need "
              + members
              + " hosts, but --hosts lists "
              + all.hosts().size()
              + "; add hosts, or use --members "
              + all.hosts().size());
    }
    Map<String, String> environment = surroundings.environment();
    LocalEtcd local = etcdOptions.local();
    Messages messages = Messages.of(spec);
    EtcdBinary etcd = local.find("", compacts(), environment, messages::progress);
    SshClusters.Context context =
        new SshClusters.Context(
            environment, surroundings.time(), messages::progress, messages::warning);
    try (StandingHosts starter =
        new StandingHosts(all.first(members), etcd, local.chosenByPath(environment), context)) {
      // --work-dir names a directory on the hosts
      StandingCluster cluster =
          clusters.up(
              name,
              settings(etcd, LocalEtcd.ANY, hosts.tls()),
              MemberSetups.of(etcdArgs, Map.of(), local.chosenBuild(etcd, environment)),
              life(),
              starter);
      return foreground
          ? runInForeground(clusters, cluster, starter::running)
          : printConnectionInfo(cluster);
    }
  }

  private boolean compacts() {
    return new EtcdArgs(etcdArgs).compactsAutomatically(Map.of());
  }

  private Life life() {
    return foreground ? Life.ENDS_WITH_US : Life.OUTLIVES_US;
  }

  private LocalSettings settings(EtcdBinary etcd, LocalEtcd local, boolean withTls) {
    Path root = local.workRoot(surroundings.environment());
    return new LocalSettings(
        etcd.path(),
        "etcd " + etcd.version(),
        etcdArgs,
        root,
        root.resolve("failed"),
        security(withTls),
        MemberMachine.SHARED,
        Map.of());
  }

  /** The path is a placeholder, because the cluster's directory does not exist yet. */
  private @Nullable LocalSecurity security(boolean withTls) {
    return withTls || auth ? new LocalSecurity(withTls, auth, Path.of("access")) : null;
  }

  private int printConnectionInfo(StandingCluster cluster)
      throws ClusterException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    boolean forPeople = output.format() == OperatorFormat.TABLE;
    List<String> urls = cluster.urls().stream().map(String::valueOf).toList();
    if (forPeople) {
      out.println(
          cluster.name() + ": " + urls.size() + " members of " + cluster.etcd() + ", healthy");
    }
    try (Operator operator = Operator.open(cluster.urls(), cluster.access(), surroundings.time())) {
      output.print(
          OperatorTables.up(cluster.name(), urls, access(cluster), operator.members()), spec);
    }
    if (forPeople) {
      lines(urls, access(cluster)).forEach(out::println);
    }
    out.flush();
    return ExitCode.OK;
  }

  /** Returns the TLS and authentication options needed to connect, by option name. */
  static Map<String, String> access(StandingCluster cluster) {
    Map<String, String> options = new LinkedHashMap<>();
    cluster
        .secured()
        .ifPresent(
            security -> {
              if (security.tls()) {
                options.put("cacert", String.valueOf(security.client().caCert()));
                options.put("cert", String.valueOf(security.client().cert()));
                options.put("key", String.valueOf(security.client().key()));
              }
              if (security.auth()) {
                options.put("user", LocalSecurity.USER);
                options.put("password-file", security.passwordFile().toString());
              }
            });
    return options;
  }

  private List<String> lines(List<String> urls, Map<String, String> access) {
    StringBuilder options = new StringBuilder();
    access.forEach(
        (option, value) ->
            options.append(" --").append(option).append(' ').append(ShellWords.quoted(value)));
    boolean ambiguous = !new EtcdctlVariables(surroundings.environment()).endpoints().isEmpty();
    return List.of(
        "To use it:",
        "  " + launcher() + " cluster status" + (ambiguous ? " --name " + name : nameOption()),
        "  " + launcher() + " run quick --endpoints " + String.join(",", urls) + options,
        foreground
            ? "Press Ctrl-C to stop it."
            : "To stop it:\n  " + launcher() + " cluster down" + nameOption());
  }

  private String nameOption() {
    return name.equals(TestClusters.DEFAULT_NAME) ? "" : " --name " + name;
  }

  /** Returns the launcher's path for suggested commands. */
  private String launcher() {
    Path home = surroundings.home().toAbsolutePath().normalize();
    return home.equals(Path.of("").toAbsolutePath())
        ? "./etcd-bench"
        : ShellWords.quoted(home.resolve("etcd-bench").toString());
  }

  private int runInForeground(
      StandingClusters clusters, StandingCluster cluster, BooleanSupplier running)
      throws ClusterException, InterruptedException {
    boolean stopRequested = false;
    try {
      printConnectionInfo(cluster);
      while (running.getAsBoolean()) {
        surroundings.time().sleep(POLL);
      }
      // let a concurrent 'cluster down' finish its cleanup
      for (int i = 0; i < MAX_POLLS && clusters.find(name).isPresent(); i++) {
        surroundings.time().sleep(POLL);
      }
    } catch (InterruptedException e) {
      // Ctrl-C is the normal way to stop
      stopRequested = true;
    } finally {
      stopRequested |= clusters.find(name).isEmpty() || clusters.down(name).isEmpty();
    }
    Messages.of(spec)
        .progress(stopRequested ? "cluster " + name + " stopped" : "all members have exited");
    return stopRequested ? ExitCode.OK : ExitCode.FAILED;
  }
}
