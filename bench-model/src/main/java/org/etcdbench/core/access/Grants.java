package org.etcdbench.core.access;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.util.ShellWords;

/** Explains which permission a user lacks, with the etcdctl commands that grant it. */
public final class Grants {
  private Grants() {}

  /** Explains how to grant access to the keys under a prefix, one command per line. */
  public static String ofKeys(Access access, String prefix) {
    String refusal =
        access.describeUser()
            + " is not permitted to read, write and delete the keys under "
            + prefix;
    if (access.userName().isEmpty()) {
      return refusal + ": the cluster requires authentication; specify --user";
    }
    List<String> commands =
        new ArrayList<>(
            List.of(
                "etcdctl role add etcd-bench",
                "etcdctl role grant-permission etcd-bench readwrite --prefix=true /etcd-bench/"));
    commands.addAll(grantRole(access, "etcd-bench"));
    return refusal
        + "; specify another user with --user, or grant readwrite on the prefix /etcd-bench/ as etcd's root user:\n  "
        + String.join("\n  ", commands);
  }

  /** The commands that give the user a role. The user of a certificate may not exist yet. */
  public static List<String> grantRole(Access access, String role) {
    List<String> commands = new ArrayList<>();
    access
        .userName()
        .map(ShellWords::quoted)
        .ifPresent(
            name -> {
              if (access.user().isEmpty()) {
                commands.add("etcdctl user add " + name + " --no-password");
              }
              commands.add("etcdctl user grant-role " + name + " " + role);
            });
    return commands;
  }
}
