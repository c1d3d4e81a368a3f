package org.etcdbench.cluster.ssh;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.core.result.HostSetup;
import org.jspecify.annotations.Nullable;

/**
 * The hosts for members, and how to use them.
 *
 * @param hosts at least one
 * @param config an SSH configuration file; null for the user's own
 * @param allowOtherEtcd whether to use a host on which another etcd is running
 */
public record SshSettings(
    List<SshHost> hosts,
    @Nullable Path config,
    HostSetup.Order order,
    boolean allowOtherEtcd,
    MemberPorts ports) {
  public SshSettings {
    hosts = List.copyOf(hosts);
  }

  /** Uses the default SSH configuration, host rotation and ports. */
  public SshSettings(List<SshHost> hosts) {
    this(hosts, null, HostSetup.Order.ROTATE, false, MemberPorts.DEFAULT);
  }

  /** Returns a copy limited to the first {@code count} hosts. */
  public SshSettings first(int count) {
    return new SshSettings(hosts.subList(0, count), config, order, allowOtherEtcd, ports);
  }

  /** The hosts' names, separated by commas. */
  public String names() {
    return hosts.stream().map(SshHost::name).collect(Collectors.joining(", "));
  }
}
