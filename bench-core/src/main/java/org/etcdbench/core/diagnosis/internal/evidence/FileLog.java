package org.etcdbench.core.diagnosis.internal.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.diagnosis.internal.MemberState;
import org.etcdbench.core.fault.internal.Fault;
import org.etcdbench.core.fault.internal.Phrases;
import org.etcdbench.core.fault.internal.Versions;
import org.etcdbench.core.observe.logs.LogException;
import org.etcdbench.core.observe.logs.LogInput;

/** Passes the lines of one pod or host in a file to the analysis of logs, if they can matter. */
final class FileLog {
  /** The header of a CSV export or of the journal is among these, and has no sign of etcd. */
  private static final int HEAD_LINES = 10;

  /** etcdctl tries a request up to 100 times for each endpoint. */
  private static final int MAX_WITHHELD = 1000;

  private static final Phrases OF_STATE =
      Phrases.of(
          Versions.ALL.print(MemberState.NO_LEADER, "etcdserver: unhealthy cluster"),
          Versions.FROM_3_4.print("in sync with leader"),
          Phrases.external("context deadline exceeded"));

  private final LogInput log;

  /** Errors that may be etcdctl's own. The rules for its output judge those. */
  private final List<String> withheld = new ArrayList<>();

  private long lines;

  FileLog(LogInput log) {
    this.log = log;
  }

  /** Reads a line, and returns whether it is an entry of etcd's log. */
  boolean read(String raw, String line, int signs) throws LogException {
    if (isEtcdctlError(line, signs) && withheld.size() < MAX_WITHHELD) {
      withheld.add(raw);
      return false;
    }
    if ((signs & (Signs.LOG | Signs.ABOUT_ETCD)) == 0 && !log.hasBegun() && lines >= HEAD_LINES) {
      log.skip(line);
      return false;
    }
    if ((signs & (Signs.LOG | Signs.ABOUT_ETCD)) != 0
        && (signs & Signs.JSON) == 0
        && !line.startsWith("Error: ")) {
      release();
    }
    lines++;
    return log.read(raw);
  }

  /** A retry, or a final error whose cause a later status would show if it lasted. */
  private static boolean isEtcdctlError(String line, int signs) {
    return line.startsWith("Error: ")
        ? Fault.reportedBy(line).isPresent() || OF_STATE.occurIn(line)
        : line.startsWith("{") && (signs & Signs.CLIENT_ERROR) != 0;
  }

  /** Records that output of etcdctl follows, which explains or replaces its errors. */
  void outputFollows() {
    withheld.forEach(log::skip);
    withheld.clear();
  }

  private void release() throws LogException {
    for (String line : withheld) {
      log.read(line);
    }
    withheld.clear();
  }

  LogInput input() {
    return log;
  }

  /** Ends the lines, and returns why they are not a log; empty if they are one. */
  Optional<String> end() throws LogException {
    release();
    return log.end();
  }
}
