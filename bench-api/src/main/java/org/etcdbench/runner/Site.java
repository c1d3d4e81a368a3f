package org.etcdbench.runner;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.jspecify.annotations.Nullable;

/** Where the members of an experiment run. */
public sealed interface Site {

  /**
   * Processes on this machine.
   *
   * @param security applies in addition to the profile's
   */
  record Local(LocalEtcd etcd, EtcdSecurity security) implements Site {}

  /**
   * Processes on the user's hosts, started over SSH.
   *
   * @param etcd selects the version; its work directory is not used
   * @param security applies in addition to the profile's
   */
  record Hosts(SshSettings ssh, LocalEtcd etcd, EtcdSecurity security) implements Site {}

  /**
   * Containers on this machine. Their provider is an optional module, so the caller supplies it.
   *
   * @param security applies in addition to the profile's
   */
  record Containers(Factory factory, EtcdSecurity security) implements Site {

    /** Prepares the provider. */
    public interface Factory {

      /**
       * Returns a provider for a plan.
       *
       * @param failedLogs where to save the logs of members that do not start
       * @param security null for members without TLS and authentication
       */
      ClusterProvider prepare(
          Plan plan, Path failedLogs, @Nullable LocalSecurity security, Consumer<String> progress)
          throws ClusterException, InterruptedException;

      /** The name of the image that a plan's members run. */
      String image(Plan plan);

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

    /**
     * The members' client URLs, and how to authenticate to them.
     *
     * @param allMembers whether to add the other members from the cluster's member list
     */
    public record Endpoints(List<URI> urls, Access access, boolean allMembers) {}
  }
}
