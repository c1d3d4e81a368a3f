package org.etcdbench.cli.run;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.EtcdOptions;
import org.etcdbench.cli.options.EtcdctlVariables;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.HostOptions;
import org.etcdbench.cli.options.OtherEtcdOption;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.runner.Fork;
import org.etcdbench.runner.Site;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options that select the cluster to measure. */
@Heading(Heading.Group.MANAGED)
public final class ClusterOptions {
  private static final Pattern SIZES =
      Pattern.compile("(local|docker|ssh)(:\\s*\\d+(\\s*,\\s*\\d+)*)?");

  @Heading(Heading.Group.COMMON)
  @Option(
      names = "--cluster",
      paramLabel = "KIND[:SIZE,...]",
      description =
          "Start managed members as processes (local), in containers (docker) or on the hosts of --hosts (ssh). Optional cluster sizes, as in local:3,5,7, override those in the profile. Default: local.")
  private @Nullable String cluster;

  @Mixin private ExistingOptions existing;

  @Option(
      names = "--tls",
      description =
          "Enable TLS with client certificates on managed members. The certificates are saved with the result.")
  private boolean tls;

  @Option(names = "--auth", description = "Enable authentication on managed members.")
  private boolean auth;

  @Mixin private EtcdOptions etcd = new EtcdOptions();

  @Mixin private HostOptions hosts = new HostOptions();

  @Heading(Heading.Group.HOSTS)
  @Option(
      names = "--placement",
      paramLabel = "ORDER",
      description =
          "With --hosts: rotate uses other hosts in each repetition, so that one slow host is not mistaken for an effect of cluster size. fixed always puts N members on the first N hosts. Default: rotate.")
  private HostSetup.@Nullable Order placement;

  @Mixin private WorkerOptions workers = new WorkerOptions();

  @Option(
      names = "--image",
      paramLabel = "NAME",
      description = "With --cluster docker: etcd container image. It is pulled if necessary.")
  private @Nullable String image;

  @Spec private CommandSpec command;

  private boolean mentionedEtcdctl;

  ClusterOptions() {
    this(new ExistingOptions());
  }

  /** For a command that has only the options of an existing cluster. */
  public ClusterOptions(ExistingOptions existing) {
    this.existing = existing;
  }

  /** For a command that declares the options of an existing cluster and of local members itself. */
  public ClusterOptions(ExistingOptions existing, OtherEtcdOption otherEtcd, CommandSpec command) {
    this(existing);
    this.hosts = new HostOptions(otherEtcd);
    this.command = command;
  }

  /** Validates option values and combinations. */
  public void check(List<DriverKind> drivers) {
    if (cluster != null && existing()) {
      throw new UsageException("--cluster and --endpoints are mutually exclusive");
    }
    if (cluster != null && !SIZES.matcher(cluster).matches()) {
      throw new UsageException(
          "--cluster must be local, docker or ssh, alone or with sizes as in local:3,7, got: '"
              + cluster
              + "'");
    }
    checkHosts();
    checkImage();
    if (existing() && etcd.given()) {
      throw new UsageException(
          "--etcd, --etcd-version and --work-dir apply only to local members and cannot be used with --endpoints");
    }
    if (existing() && (tls || auth)) {
      throw new UsageException(
          "--tls and --auth apply only to managed members; for an existing cluster, use --cacert, --cert and --key, or --user");
    }
    if (existing()) {
      hosts.otherEtcd().requireAbsent("managed members, so it cannot be used with --endpoints");
    }
    existing.check(hosts.given());
    if (drivers.contains(DriverKind.LOOPBACK)
        && (existing() || etcd.binaryGiven() || image != null || tls || auth)) {
      throw new UsageException(
          "the loopback driver sends no requests to etcd; remove --endpoints, --etcd, --etcd-version, --image, --tls and --auth");
    }
  }

  /** Rejects profile settings that members in containers do not support. */
  void check(MemberMachine machine) {
    Optional<String> refusal = machine.whatIf().refusalElsewhere();
    if (docker() && refusal.isPresent()) {
      throw new UsageException(refusal.get());
    }
    if (docker() && !machine.peerDelay().none()) {
      throw new UsageException(
          "peer-delay applies only to local members, because containers communicate over the container engine's network; remove --cluster docker, or set -p peer-delay=0ms");
    }
  }

  private void checkHosts() {
    boolean ssh = cluster != null && cluster.startsWith("ssh");
    if (ssh && !hosts.given()) {
      throw new UsageException(
          "--cluster ssh requires --hosts, such as --hosts h1,h2,h3 or --hosts @hosts.txt");
    }
    if (hosts.given() && (existing() || (cluster != null && !ssh))) {
      throw new UsageException(
          "--hosts starts members over SSH, so it cannot be used with "
              + (existing() ? "--endpoints" : "--cluster " + cluster + "; use --cluster ssh"));
    }
    if (placement != null && !hosts.given()) {
      throw new UsageException("--placement requires --hosts");
    }
    hosts.check(tls);
  }

  private void checkImage() {
    if (image != null && !docker()) {
      throw new UsageException("--image requires --cluster docker");
    }
    if (docker() && (etcd.etcd().isPresent() || etcd.workDir().isPresent())) {
      throw new UsageException(
          "--etcd and --work-dir apply only to local members; with --cluster docker, use --image to choose etcd");
    }
    if (image != null && etcd.etcdVersion().isPresent()) {
      throw new UsageException(
          "--image and --etcd-version both select the etcd version; use only one of them");
    }
  }

  /** The sizes given with {@code --cluster}; empty if the profile's sizes apply. */
  Optional<String> sizes() {
    return Optional.ofNullable(cluster)
        .filter(text -> text.contains(":"))
        .map(text -> text.substring(text.indexOf(':') + 1));
  }

  public boolean existing() {
    return existing.given();
  }

  boolean onHosts() {
    return hosts.given();
  }

  boolean allowOtherEtcd() {
    return hosts.otherEtcd().given();
  }

  boolean docker() {
    return cluster != null && cluster.startsWith("docker");
  }

  /** Whether this process alone starts and loads members, as plain processes on this machine. */
  boolean localWithoutWorkers() {
    return !existing() && !onHosts() && !docker() && !workers.given();
  }

  WorkerOptions workers() {
    return workers;
  }

  public EtcdOptions etcd() {
    return etcd;
  }

  List<String> metricsUrls() {
    return existing.metricsUrls();
  }

  /**
   * Where the members run.
   *
   * @param members the etcd of managed members
   * @param gentle whether an existing cluster gets a gentle load in place of the profile's
   */
  Site site(EtcdOptions members, boolean gentle, Surroundings surroundings) {
    if (existing()) {
      return existing.site(gentle, surroundings);
    }
    if (hosts.given()) {
      return new Site.Hosts(
          hosts.settings(
              Objects.requireNonNullElse(placement, HostSetup.Order.ROTATE),
              members.workDir(),
              Messages.of(command)::warning),
          members.local(),
          new EtcdSecurity(hosts.tls(), auth));
    }
    mentionEtcdctlEndpoints(surroundings.environment());
    EtcdSecurity security = new EtcdSecurity(tls, auth);
    return docker()
        ? new Site.Containers(
            new ContainerClusters(Optional.ofNullable(image), members.etcdVersion(), surroundings),
            security)
        : new Site.Local(members.local(), security);
  }

  /** Notes once that ETCDCTL_ENDPOINTS is ignored, unless an option implies managed members. */
  private void mentionEtcdctlEndpoints(Map<String, String> environment) {
    boolean wantsManaged = cluster != null || etcd.given() || tls || auth;
    if (mentionedEtcdctl
        || wantsManaged
        || Fork.of(environment).isPresent()
        || new EtcdctlVariables(environment).endpoints().isEmpty()) {
      return;
    }
    mentionedEtcdctl = true;
    Messages.of(command)
        .progress(
            "ETCDCTL_ENDPOINTS is ignored: to send load to that cluster instead of local members, add "
                + EtcdctlVariables.AS_OPTION);
  }

  public SafetyOptions safety() {
    return existing.safety();
  }
}
