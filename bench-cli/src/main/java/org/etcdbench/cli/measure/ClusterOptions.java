package org.etcdbench.cli.measure;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.api.runner.Safety;
import org.etcdbench.api.runner.Site;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.AccessOptions;
import org.etcdbench.cli.options.ClientUrls;
import org.etcdbench.cli.options.EtcdOptions;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.LeftoverOptions;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.run.EtcdSecurity;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.MemberMachine;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say which members are measured. */
@Heading(Heading.Group.MANAGED)
final class ClusterOptions {
  private static final Pattern SIZES =
      Pattern.compile("(local|docker)(:\\s*\\d+(\\s*,\\s*\\d+)*)?");

  @Heading(Heading.Group.COMMON)
  @Option(
      names = "--cluster",
      paramLabel = "KIND[:SIZE,...]",
      description =
          "Start members as processes (local) or in containers (docker), of these sizes instead of"
              + " the profile's.")
  private @Nullable String cluster;

  @Heading(Heading.Group.COMMON)
  @Option(
      names = "--endpoints",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Measure an existing cluster at these client URLs; all keys are written under"
              + " /etcd-bench/ and deleted afterwards.")
  private List<String> endpoints = new ArrayList<>();

  @Mixin private AccessOptions access;

  @Option(
      names = "--tls",
      description =
          "Use TLS with client certificates on the members started for this run; the certificates"
              + " are kept with the result.")
  private boolean tls;

  @Option(
      names = "--auth",
      description = "Enable authentication on the members started for this run.")
  private boolean auth;

  @Heading(Heading.Group.EXISTING)
  @Option(names = "--keep", description = "With --endpoints: do not delete the keys afterwards.")
  private boolean keep;

  @Mixin private LeftoverOptions leftovers = new LeftoverOptions();

  @Mixin private SafetyOptions safety = new SafetyOptions();

  @Mixin private EtcdOptions etcd = new EtcdOptions();

  @Mixin private WorkerOptions workers = new WorkerOptions();

  @Option(
      names = "--image",
      paramLabel = "NAME",
      description = "With --cluster docker: the image with etcd; pulled if need be.")
  private @Nullable String image;

  @Heading(Heading.Group.METRICS)
  @Option(
      names = "--metrics-urls",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Where the members' metrics are, if not at their client URLs: in the order of the"
              + " members, or each as member=URL.")
  private List<String> metricsUrls = new ArrayList<>();

  /** Checks what picocli cannot. */
  void check(List<DriverKind> drivers) {
    if (cluster != null && !endpoints.isEmpty()) {
      throw new UsageException("--cluster and --endpoints exclude each other");
    }
    if (cluster != null && !SIZES.matcher(cluster).matches()) {
      throw new UsageException(
          "--cluster must be local or docker, alone or with sizes as in local:3,7, got: '"
              + cluster
              + "'");
    }
    checkImage();
    if (!endpoints.isEmpty() && etcd.given()) {
      throw new UsageException(
          "--etcd, --etcd-version and --work-dir are for local members, not for --endpoints");
    }
    if (existing() && (tls || auth)) {
      throw new UsageException(
          "--tls and --auth are for members started for a run; for an existing cluster give --cacert,"
              + " --cert and --key, or --user");
    }
    if (keep && endpoints.isEmpty()) {
      throw new UsageException("--keep is for --endpoints: local members' data is always removed");
    }
    if (leftovers.remove() && endpoints.isEmpty()) {
      throw new UsageException(
          LeftoverOptions.REMOVE + " is for --endpoints: local members are thrown away");
    }
    access.check(urls());
    if (!existing() && access.given().isPresent()) {
      throw new UsageException(access.given().get() + " is for --endpoints");
    }
    safety.check(existing());
    if (drivers.contains(DriverKind.LOOPBACK)
        && (existing() || etcd.binaryGiven() || image != null || tls || auth)) {
      throw new UsageException(
          "driver loopback sends nothing to any member; leave out --endpoints, --etcd,"
              + " --etcd-version, --image, --tls and --auth");
    }
  }

  /** Checks what a profile wants of members that we start. */
  void check(MemberMachine machine) {
    if (docker() && !machine.peerDelay().none()) {
      throw new UsageException(
          "peer-delay is for local members: those in containers reach each other on the engine's"
              + " own network; leave out --cluster docker, or give -p peer-delay=0ms");
    }
  }

  private void checkImage() {
    if (image != null && !docker()) {
      throw new UsageException("--image is for --cluster docker");
    }
    if (docker() && (etcd.etcd().isPresent() || etcd.workDir().isPresent())) {
      throw new UsageException(
          "--etcd and --work-dir are for local members; --cluster docker takes etcd from --image");
    }
    if (image != null && etcd.etcdVersion().isPresent()) {
      throw new UsageException(
          "--image and --etcd-version both say which etcd to take; leave one out");
    }
  }

  /** The sizes that {@code --cluster} names; empty if it leaves them to the profile. */
  Optional<String> sizes() {
    return Optional.ofNullable(cluster)
        .filter(text -> text.contains(":"))
        .map(text -> text.substring(text.indexOf(':') + 1));
  }

  boolean existing() {
    return !endpoints.isEmpty();
  }

  /** Whether members run in containers. */
  boolean docker() {
    return cluster != null && cluster.startsWith("docker");
  }

  WorkerOptions workers() {
    return workers;
  }

  EtcdOptions etcd() {
    return etcd;
  }

  List<URI> urls() {
    return endpoints.stream().map(text -> ClientUrls.parse(text, access.secured())).toList();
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
            access.check(urls());
            return new Site.Existing.Endpoints(urls(), access.access(surroundings));
          },
          new Safety(
              gentle,
              keep,
              leftovers.remove(),
              safety.allowed(),
              safety.hashUpToBytes(),
              safety.quotaBytes()));
    }
    EtcdSecurity security = new EtcdSecurity(tls, auth);
    return docker()
        ? new Site.Containers(
            new ContainerClusters(Optional.ofNullable(image), members.etcdVersion(), surroundings),
            security)
        : new Site.Local(members.local(), security);
  }

  /** What is allowed on the members of {@code --endpoints}. */
  SafetyOptions safety() {
    return safety;
  }
}
