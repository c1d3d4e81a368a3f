package org.etcdbench.cli.options;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cluster.ssh.HostList;
import org.etcdbench.cluster.ssh.MemberPorts;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.result.HostSetup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that start members on the user's hosts. */
@Heading(Heading.Group.HOSTS)
public final class HostOptions {
  /** The option that lists the hosts. */
  public static final String HOSTS = "--hosts";

  @Option(
      names = HOSTS,
      paramLabel = "HOST,...|@FILE",
      description =
          "Linux hosts to use over SSH, one for each member. Write a host as [user@]host[:port]. @FILE reads one host per line, or an Ansible INI inventory; @FILE:GROUP selects one of its groups.")
  private @Nullable String hosts;

  @Option(
      names = "--ssh-config",
      paramLabel = "FILE",
      description = "With --hosts: SSH configuration file, as for ssh -F. Default: your usual one.")
  private @Nullable Path config;

  @Option(
      names = "--ports",
      paramLabel = "CLIENT,PEER[,HTTP]",
      description =
          "With --hosts: TCP ports on which members listen. A third port separates HTTP from gRPC, which raises throughput with TLS. Default: "
              + MemberPorts.DEFAULT_TEXT
              + ".")
  private @Nullable String ports;

  @Option(
      names = "--no-tls",
      description =
          "With --hosts: turn off mutual TLS. Anyone who can reach the members can then use them.")
  private boolean noTls;

  @Mixin private OtherEtcdOption otherEtcd;

  /** Cached, because the host file may be a pipe that can be read only once. */
  private @Nullable HostList list;

  public HostOptions() {
    this(new OtherEtcdOption());
  }

  /** For a command that has no hosts, and declares only this option. */
  public HostOptions(OtherEtcdOption otherEtcd) {
    this.otherEtcd = otherEtcd;
  }

  /** Rewrites {@code --hosts @FILE} as one argument, so that picocli does not expand the file. */
  public static String[] keepingFileNames(String... args) {
    List<String> words = new ArrayList<>();
    for (String arg : args) {
      int last = words.size() - 1;
      if (arg.startsWith("@") && last >= 0 && words.get(last).equals(HOSTS)) {
        words.set(last, HOSTS + "=" + arg);
      } else {
        words.add(arg);
      }
    }
    return words.toArray(String[]::new);
  }

  /** Whether hosts are listed. */
  public boolean given() {
    return hosts != null;
  }

  /** Whether members on hosts use TLS. */
  public boolean tls() {
    return !noTls;
  }

  /** This option also applies to members on this machine. */
  public OtherEtcdOption otherEtcd() {
    return otherEtcd;
  }

  /** Validates the options of a command that starts members only on hosts. */
  public void checkWithoutLocalMembers() {
    check(false);
    if (!given()) {
      otherEtcd.requireAbsent(HOSTS);
    }
  }

  /**
   * Validates option values and combinations.
   *
   * @param tlsAsked whether the command has {@code --tls}
   */
  public void check(boolean tlsAsked) {
    Stream.of(
            Map.entry("--ssh-config", config != null),
            Map.entry("--ports", ports != null),
            Map.entry("--no-tls", noTls))
        .filter(option -> option.getValue() && !given())
        .findFirst()
        .ifPresent(
            option -> {
              throw new UsageException(option.getKey() + " requires " + HOSTS);
            });
    if (tlsAsked && noTls) {
      throw new UsageException("--tls and --no-tls are mutually exclusive");
    }
    if (config != null && (!Files.isReadable(config) || Files.isDirectory(config))) {
      throw new UsageException("--ssh-config: " + config + " is not a readable file");
    }
  }

  /**
   * Builds the SSH settings.
   *
   * @param directory the default data directory on the hosts
   * @param warnings receives one warning for each setting that has no effect
   */
  public SshSettings settings(
      HostSetup.Order order, Optional<Path> directory, Consumer<String> warnings) {
    MemberPorts numbers;
    try {
      numbers = MemberPorts.parse(Objects.requireNonNullElse(ports, MemberPorts.DEFAULT_TEXT));
    } catch (IllegalArgumentException e) {
      throw new UsageException("--" + e.getMessage());
    }
    try {
      if (list == null) {
        list = HostList.of(HOSTS, Objects.requireNonNull(hosts));
        list.warnings().forEach(warnings);
      }
      return new SshSettings(
          list.hosts().stream()
              .map(
                  host ->
                      directory.map(Path::toString).map(host::withDefaultDirectory).orElse(host))
              .toList(),
          config,
          order,
          otherEtcd.given(),
          numbers);
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }
}
