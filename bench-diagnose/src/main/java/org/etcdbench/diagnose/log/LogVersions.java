package org.etcdbench.diagnose.log;

import java.util.List;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.Phrases;
import org.etcdbench.core.observe.log.Versions;

/** Tells from a line which versions of etcd can have logged it. */
final class LogVersions {
  /** The files and packages that 3.6 and 3.7 added. Few lines state a version. */
  private static final Phrases CALLERS =
      Versions.FROM_3_6.compose(
          "apply/",
          "bbolt",
          "etcdserver/bootstrap.go",
          "read/read.go",
          "schedule/",
          "schema/",
          "storage/backend.go",
          "storage/quota.go",
          "txn/",
          "version/monitor.go");

  private static final List<String> FIELDS =
      List.of("etcd-version", "local-server-version", "storage-version");
  private static final int FIRST_WITHOUT_ALARMS = 6;

  private LogVersions() {}

  /** Whether the entry is known to come from a version that does not log its alarms. */
  static boolean omitsAlarms(LogEntry entry) {
    for (String field : FIELDS) {
      Long minor = entry.number(field, "3.");
      if (minor != null && minor >= FIRST_WITHOUT_ALARMS) {
        return true;
      }
    }
    return CALLERS.begin(entry.text("caller"));
  }
}
