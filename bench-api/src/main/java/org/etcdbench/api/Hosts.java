package org.etcdbench.api;

import java.nio.file.Path;
import org.etcdbench.cluster.ssh.HostList;
import org.etcdbench.cluster.ssh.MemberPorts;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.runner.LocalEtcd;
import org.etcdbench.runner.Site;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Linux hosts on which members are started over SSH, one on each. Immutable.
 *
 * <pre>{@code
 * Result result = EtcdBench.ssh(Hosts.read(Path.of("hosts.txt")), 3, 7).profile("quick").run();
 * }</pre>
 */
public final class Hosts {
  private static final Logger log = LoggerFactory.getLogger(Hosts.class);

  private final SshSettings ssh;
  private final boolean tls;

  private Hosts(SshSettings ssh, boolean tls) {
    this.ssh = ssh;
    this.tls = tls;
  }

  private static Hosts from(HostList list) {
    list.warnings().forEach(log::warn);
    return new Hosts(new SshSettings(list.hosts()), true);
  }

  /**
   * Lists hosts like the lines of a hosts file: {@code [user@]host[:port]}, optionally followed by
   * {@code address=}, {@code dir=} and {@code zone=}.
   *
   * @throws IllegalArgumentException if a host is invalid
   */
  public static Hosts of(String... hosts) {
    return from(HostList.of("hosts", String.join(",", hosts)));
  }

  /**
   * Reads a hosts file, or all hosts of an Ansible INI inventory.
   *
   * @throws IllegalArgumentException if the file cannot be read or is invalid
   */
  public static Hosts read(Path file) {
    return read(file, "all");
  }

  /**
   * Reads one group of an Ansible INI inventory.
   *
   * @throws IllegalArgumentException if the file cannot be read or is invalid
   */
  public static Hosts read(Path inventory, String group) {
    return from(HostList.read(inventory, group));
  }

  /** Uses this SSH configuration file instead of the user's own, like {@code --ssh-config}. */
  public Hosts sshConfig(Path file) {
    return with(new SshSettings(ssh.hosts(), file, ssh.order(), ssh.allowOtherEtcd(), ssh.ports()));
  }

  /**
   * Always puts a cluster of n members on the first n hosts, like {@code --placement fixed}. By
   * default, the hosts rotate between runs.
   */
  public Hosts inFixedOrder() {
    return with(
        new SshSettings(
            ssh.hosts(), ssh.config(), HostSetup.Order.FIXED, ssh.allowOtherEtcd(), ssh.ports()));
  }

  /**
   * Also uses hosts on which another etcd is running, like {@code --allow-other-etcd}. By default,
   * such a host is refused.
   */
  public Hosts allowOtherEtcd() {
    return with(new SshSettings(ssh.hosts(), ssh.config(), ssh.order(), true, ssh.ports()));
  }

  /**
   * Sets the ports that members listen on, like {@code --ports}. Default: 23790 and 23791.
   *
   * @throws IllegalArgumentException unless they differ and are unprivileged
   */
  public Hosts ports(int client, int peer) {
    return withPorts(new MemberPorts(client, peer, null));
  }

  /**
   * Like {@link #ports(int, int)}, with a separate HTTP port, which speeds up gRPC over TLS.
   *
   * @throws IllegalArgumentException unless they differ and are unprivileged
   */
  public Hosts ports(int client, int peer, int http) {
    return withPorts(new MemberPorts(client, peer, http));
  }

  /**
   * Turns off mutual TLS, which is the default, like {@code --no-tls}. Anyone who reaches the
   * members can then use them.
   */
  public Hosts withoutTls() {
    return new Hosts(ssh, false);
  }

  private Hosts withPorts(MemberPorts ports) {
    return with(
        new SshSettings(ssh.hosts(), ssh.config(), ssh.order(), ssh.allowOtherEtcd(), ports));
  }

  private Hosts with(SshSettings other) {
    return new Hosts(other, tls);
  }

  Site.Hosts site() {
    return new Site.Hosts(ssh, LocalEtcd.ANY, new EtcdSecurity(tls, false));
  }
}
