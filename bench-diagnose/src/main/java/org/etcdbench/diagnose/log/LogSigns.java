package org.etcdbench.diagnose.log;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The texts that distinguish the log of an etcd server from the logs of other programs. */
public final class LogSigns {
  /** Directories of callers that only the etcd server has; many programs log with zap. */
  public static final Set<String> SERVER_PACKAGES =
      Set.of(
          "etcdserver",
          "etcdmain",
          "embed",
          "mvcc",
          "wal",
          "rafthttp",
          "v3rpc",
          "traceutil",
          "etcdhttp",
          "v3compactor");

  /** The server's files in directories that other programs may have too. */
  public static final Set<String> SERVER_FILES =
      Set.of(
          "apply/uber_applier.go",
          "auth/simple_token.go",
          "auth/store.go",
          "backend/backend.go",
          "backend/batch_tx.go",
          "fileutil/purge.go",
          "flags/flag.go",
          "lease/lessor.go",
          "membership/cluster.go",
          "netutil/netutil.go",
          "osutil/interrupt_unix.go",
          "read/read.go",
          "schedule/schedule.go",
          "schema/migration.go",
          "schema/schema.go",
          "snap/db.go",
          "snap/snapshotter.go",
          "storage/backend.go",
          "storage/quota.go",
          "txn/util.go",
          "version/monitor.go");

  /** The journal, k0s and the kernel name the program. */
  private static final List<String> PROGRAM =
      List.of("etcd[", " etcd: ", "component=etcd", "SYSLOG_IDENTIFIER", "(etcd)");

  /** The headers of the text formats, and the name of raft's logger with any quoting. */
  private static final List<String> FORMATS =
      List.of(
          " C | ",
          " E | ",
          " W | ",
          " N | ",
          " I | ",
          " D | ",
          "raft20",
          "raft\"",
          "raft\\\"",
          "\traft\t");

  /** Messages that are recognized without a header. */
  private static final List<String> MESSAGES =
      List.of(
          "took too long",
          "request stats",
          "slow fdatasync",
          "sync duration of",
          "heartbeat on time",
          "sending buffer is full",
          "read index response",
          "scheduled compaction",
          "raft.node: ");

  private static final List<String> CRASHES =
      List.of(
          "panic: ",
          "fatal error: ",
          "SIG",
          "ain process exited",
          "OOM killer",
          "flag provided but",
          "flag needs an",
          "bad flag syntax",
          " for flag -",
          "invalid boolean value");

  /** Texts of which a line of another program about etcd has at least one. */
  public static final List<String> ABOUT_ETCD =
      List.of(
          "etcd",
          "Etcd",
          "ETCD",
          "data store",
          "datastore",
          "managed database",
          "retry_interceptor",
          "Promoted learner",
          "is up and running");

  /** The start of the error with which kubeadm exits. Newer releases put "error: " before it. */
  public static final String KUBEADM_ERROR = "error execution phase ";

  private LogSigns() {}

  /** Whether etcdctl or kubeadm exits with this line, or kubectl does because of etcd. */
  public static boolean endsCommand(String line) {
    // kubectl apply prints the patch first, and then the file with the error
    boolean ofKubectl =
        line.startsWith("Error from server")
            || line.startsWith("error: ")
            || line.startsWith("for: \"");
    return line.startsWith("Error: ")
        || endsKubeadm(line)
        || (ofKubectl && (line.contains("etcdserver: ") || line.contains("[-]etcd")));
  }

  /** Whether the line is the error with which kubeadm exits. */
  public static boolean endsKubeadm(String line) {
    return line.startsWith(KUBEADM_ERROR) || line.startsWith("error: " + KUBEADM_ERROR);
  }

  /** Texts of which the first line of a server's log has at least one. */
  public static List<String> all() {
    return Stream.of(
            SERVER_PACKAGES.stream().map(name -> name + "/").toList(),
            SERVER_FILES,
            PROGRAM,
            FORMATS,
            MESSAGES,
            CRASHES)
        .flatMap(Collection::stream)
        .toList();
  }
}
