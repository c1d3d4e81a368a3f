package org.etcdbench.runner;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.scenario.Pairing;
import org.jspecify.annotations.Nullable;

/** Where the members of an experiment run. */
public sealed interface Site {

  /** The kind that results record. It is never {@code NONE}; see {@link Job#where}. */
  ClusterKind.Site kind();

  /** The security of managed members, in addition to the profile's. */
  EtcdSecurity security();

  /** Returns a copy with this security, and with a changed etcd if it starts processes. */
  Site with(UnaryOperator<LocalEtcd> change, EtcdSecurity other);

  /** The etcd of members that are started as processes; empty for other members. */
  default Optional<LocalEtcd> processEtcd() {
    return Optional.empty();
  }

  /** Adapts a plan to these members, and refuses what they cannot do. */
  default Plan adapt(Plan plan) {
    return plan;
  }

  /** The announcement before members are started; empty if that needs no consent. */
  default List<String> notice(Plan plan, Duration expected) {
    return List.of();
  }

  /** Whether the members are started for the run. */
  default boolean managed() {
    return kind() != ClusterKind.Site.EXISTING;
  }

  /** Whether members are started on this machine. */
  default boolean onThisMachine() {
    return switch (kind()) {
      case LOCAL, DOCKER -> true;
      case SSH, EXISTING, NONE -> false;
    };
  }

  /** Whether the members are child processes, whose CPUs, memory and disks can be controlled. */
  default boolean localProcesses() {
    return kind() == ClusterKind.Site.LOCAL;
  }

  /** Whether the variants of a comparison with this plan are loaded at the same time. */
  default boolean runsSideBySide(Plan plan) {
    return plan.machine().pairing() == Pairing.SIDE_BY_SIDE && localProcesses();
  }

  /** Processes on this machine. */
  record Local(LocalEtcd etcd, EtcdSecurity security) implements Site {
    @Override
    public ClusterKind.Site kind() {
      return ClusterKind.Site.LOCAL;
    }

    @Override
    public Site with(UnaryOperator<LocalEtcd> change, EtcdSecurity other) {
      return new Local(change.apply(etcd), other);
    }

    @Override
    public Optional<LocalEtcd> processEtcd() {
      return Optional.of(etcd);
    }
  }

  /**
   * Processes on the user's hosts, started over SSH.
   *
   * @param etcd selects the version; its work directory is not used
   */
  record Hosts(SshSettings ssh, LocalEtcd etcd, EtcdSecurity security) implements Site {
    @Override
    public ClusterKind.Site kind() {
      return ClusterKind.Site.SSH;
    }

    @Override
    public Site with(UnaryOperator<LocalEtcd> change, EtcdSecurity other) {
      return new Hosts(ssh, change.apply(etcd), other);
    }

    @Override
    public Optional<LocalEtcd> processEtcd() {
      return Optional.of(etcd);
    }

    @Override
    public Plan adapt(Plan plan) {
      return new HostPlanner(this).adapt(plan);
    }

    @Override
    public List<String> notice(Plan plan, Duration expected) {
      return new HostPlanner(this).notice(plan, expected);
    }
  }

  /**
   * Containers on this machine. Their provider is an optional module, so the caller supplies it.
   */
  record Containers(Factory factory, EtcdSecurity security) implements Site {

    @Override
    public ClusterKind.Site kind() {
      return ClusterKind.Site.DOCKER;
    }

    @Override
    public Site with(UnaryOperator<LocalEtcd> change, EtcdSecurity other) {
      return new Containers(factory, other);
    }

    /** Prepares the provider. */
    public interface Factory {

      /**
       * Returns a provider for a plan.
       *
       * @param compacts whether the default version must be one without the compaction bug
       * @param failedLogs where to save the logs of members that do not start
       * @param security null for members without TLS and authentication
       */
      ClusterProvider prepare(
          Plan plan,
          boolean compacts,
          Path failedLogs,
          @Nullable LocalSecurity security,
          Consumer<String> progress)
          throws ClusterException, InterruptedException;

      /** The name of the image that a plan's members run. */
      String image(Plan plan, boolean compacts);

      /** Whether the user named the image, rather than at most its version. */
      boolean imageIsNamed();
    }
  }

  /**
   * A cluster that is already running, and may be in production.
   *
   * @param endpoints combines the caller's access settings with those of the profile
   */
  record Existing(Function<AccessSettings, Endpoints> endpoints, Safety safety) implements Site {
    @Override
    public ClusterKind.Site kind() {
      return ClusterKind.Site.EXISTING;
    }

    @Override
    public Site with(UnaryOperator<LocalEtcd> change, EtcdSecurity other) {
      return this;
    }

    @Override
    public EtcdSecurity security() {
      return EtcdSecurity.NONE;
    }

    /**
     * The members' client URLs, and how to authenticate to them.
     *
     * @param allMembers whether to add the other members from the cluster's member list
     */
    public record Endpoints(List<URI> urls, Access access, boolean allMembers) {}
  }
}
