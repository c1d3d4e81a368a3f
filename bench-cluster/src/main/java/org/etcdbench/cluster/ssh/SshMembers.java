package org.etcdbench.cluster.ssh;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.local.LocalSecurity;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of members that run on remote hosts.
 *
 * @param etcd the binary on this machine, which determines the version
 * @param chosenByPath whether the user named that file, so that no other build may replace it
 * @param upgrades the binaries that events restart members with
 * @param args further arguments for every member
 * @param security null for members without TLS and authentication
 * @param failedLogs where to save the logs of members that do not start
 * @param env extra environment variables of every member
 */
public record SshMembers(
    EtcdBinary etcd,
    boolean chosenByPath,
    List<EtcdBinary> upgrades,
    List<String> args,
    @Nullable LocalSecurity security,
    Path failedLogs,
    Map<String, String> env) {
  public SshMembers {
    upgrades = List.copyOf(upgrades);
    args = List.copyOf(args);
    env = Map.copyOf(env);
  }
}
