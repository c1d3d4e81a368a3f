package org.etcdbench.cli.measure;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.api.runner.Fork;
import org.etcdbench.api.runner.Safety;
import org.etcdbench.api.runner.Site;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.AccessOptions;
import org.etcdbench.cli.options.ClientUrls;
import org.etcdbench.cli.options.EtcdOptions;
import org.etcdbench.cli.options.EtcdctlVariables;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.HostOptions;
import org.etcdbench.cli.options.LeftoverOptions;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.run.EtcdSecurity;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.MemberMachine;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options that select the cluster to measure. */
@Heading(Heading.Group.MANAGED)
final class ClusterOptions {
  private static final Pattern SIZES =
      Pattern.compile("(local|docker|ssh)(:\\s*\\d+(\\s*,\\s*\\d+)*)?");

  @Heading(Heading.Group.COMMON)
  @Option(
      names = "--cluster",
      paramLabel = "KIND[:SIZE,...]",
      description =
          "Start managed members as processes (local), in containers (docker) or on the hosts of --hosts (ssh). Optional cluster sizes, as in local:3,5,7, override those in the profile. Default: local.")
  private @Nullable String cluster;

  @Heading(Heading.Group.COMMON)
  @Option(
      names = "--endpoints",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Benchmark an existing cluster at these client URLs. List every member, because only the listed members get connections. All keys are written under /etcd-bench/ and deleted afterwards.")
  private List<String> endpoints = new ArrayList<>();

  @Mixin private AccessOptions access;

  @Option(
      names = "--tls",
      description =
          "Enable TLS with client certificates on managed members. The certificates are saved with the result.")
  private boolean tls;

  @Option(names = "--auth", description = "Enable authentication on managed members.")
  private boolean auth;

  @Heading(Heading.Group.EXISTING)
  @Option(
      names = "--keep",
      description = "With --endpoints: do not delete the benchmark keys after the run.")
  private boolean keep;

  @Mixin private LeftoverOptions leftovers = new LeftoverOptions();

  @Mixin private SafetyOptions safety = new SafetyOptions();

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

  @Heading(Heading.Group.METRICS)
  @Option(
      names = "--metrics-urls",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Metrics URLs of the members, in member order or as member=URL. Default: the client URLs.")
  private List<String> metricsUrls = new ArrayList<>();

  @Spec private CommandSpec command;

  private boolean mentionedEtcdctl;

  /** Validates option values and combinations. */
  void check(List<DriverKind> drivers) {
    if (cluster != null && !endpoints.isEmpty()) {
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
    if (!endpoints.isEmpty() && etcd.given()) {
      throw new UsageException(
          "--etcd, --etcd-version and --work-dir apply only to local members and cannot be used with --endpoints");
    }
    if (existing() && (tls || auth)) {
      throw new UsageException(
          "--tls and --auth apply only to managed members; for an existing cluster, use --cacert, --cert and --key, or --user");
    }
    if (keep && endpoints.isEmpty()) {
      throw new UsageException(
          "--keep requires --endpoints: the data of managed members is always deleted");
    }
    if (leftovers.remove() && endpoints.isEmpty()) {
      throw new UsageException(
          LeftoverOptions.REMOVE
              + " requires --endpoints: managed members always start without data");
    }
    checkAccess();
    safety.check(existing(), hosts.given());
    if (drivers.contains(DriverKind.LOOPBACK)
        && (existing() || etcd.binaryGiven() || image != null || tls || auth)) {
      throw new UsageException(
          "the loopback driver sends no requests to etcd; remove --endpoints, --etcd, --etcd-version, --image, --tls and --auth");
    }
  }

  /** The options of an existing cluster are checked later, with the profile and the environment. */
  private void checkAccess() {
    endpoints.forEach(text -> ClientUrls.parse(text, false));
    if (!existing()) {
      access.check(List.of());
      if (access.given().isPresent()) {
        throw new UsageException(access.given().get() + " requires --endpoints");
      }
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

  boolean existing() {
    return !endpoints.isEmpty();
  }

  boolean docker() {
    return cluster != null && cluster.startsWith("docker");
  }

  WorkerOptions workers() {
    return workers;
  }

  EtcdOptions etcd() {
    return etcd;
  }

  List<String> metricsUrls() {
    return List.copyOf(metricsUrls);
  }

  /**
   * Where the members run.
   *
   * @param members the etcd of managed members
   * @param gentle whether an existing cluster gets a gentle load in place of the profile's
   */
  Site site(EtcdOptions members, boolean gentle, Surroundings surroundings) {
    if (existing()) {
      return new Site.Existing(
          ofProfile -> {
            access.fallBackOn(ofProfile);
            List<URI> urls = access.urls(endpoints, surroundings);
            return new Site.Existing.Endpoints(urls, access.access(urls, surroundings));
          },
          new Safety(
              gentle,
              keep,
              leftovers.remove(),
              safety.allowed(),
              safety.hashUpToBytes(),
              safety.quotaBytes()));
    }
    if (hosts.given()) {
      return new Site.Hosts(
          hosts.settings(
              Objects.requireNonNullElse(placement, HostSetup.Order.ROTATE),
              members.workDir(),
              line -> command.commandLine().getErr().println("# WARNING: " + line)),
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
    command
        .commandLine()
        .getErr()
        .println(
            "# ETCDCTL_ENDPOINTS is ignored: to send load to that cluster instead of local members, add "
                + EtcdctlVariables.AS_OPTION);
  }

  SafetyOptions safety() {
    return safety;
  }
}
