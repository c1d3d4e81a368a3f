package org.etcdbench.cli.options;

import org.etcdbench.cli.console.UsageException;
import picocli.CommandLine.Option;

/** The option that lets members start on a machine with another etcd. */
@Heading(Heading.Group.MANAGED)
public final class OtherEtcdOption {
  static final String NAME = "--allow-other-etcd";

  @Option(
      names = NAME,
      description =
          "Start members even if another etcd is running on this machine or on a host. The benchmark will slow it down.")
  private boolean given;

  public boolean given() {
    return given;
  }

  /** Refuses the option for a command that starts no members. */
  public void requireAbsent(String instead) {
    if (given) {
      throw new UsageException(NAME + " requires " + instead);
    }
  }
}
