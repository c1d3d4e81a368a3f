package org.etcdbench.diagnose.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.etcdbench.diagnose.log.LogException;
import org.etcdbench.diagnose.log.LogInput;

/** Passes the lines of one pod or host in a file to the analysis of logs, if they can matter. */
final class FileLog {
  /** The header of a CSV export or of the journal is among these, and has no sign of etcd. */
  private static final int HEAD_LINES = 10;

  /** etcdctl tries a request up to 100 times for each endpoint. */
  private static final int MAX_WITHHELD = 1000;

  private final LogInput log;

  /** Errors that may be etcdctl's own. The rules for its output judge those. */
  private final List<CommandError> withheld = new ArrayList<>();

  /** Whether they include the last error of a command, so that they belong to no running log. */
  private boolean endedCommand;

  private long lines;

  FileLog(LogInput log) {
    this.log = log;
  }

  /** Holds an error back until later output replaces it, a log continues or the lines end. */
  void withhold(CommandError error, boolean last) throws LogException {
    if (withheld.size() == MAX_WITHHELD) {
      release();
    }
    withheld.add(error);
    endedCommand |= last;
  }

  /** Counts the last error of a command, which {@link FailedCommands} has judged. */
  void skipLastError(String line) {
    log.skip(line);
    endedCommand = !withheld.isEmpty();
  }

  /** Reads a line, and returns whether it is an entry of etcd's log. */
  boolean read(String raw, String line, int signs) throws LogException {
    if ((signs & (Signs.LOG | Signs.ABOUT_ETCD)) == 0 && !log.hasBegun() && lines >= HEAD_LINES) {
      log.skip(line);
      return false;
    }
    boolean continuesLog =
        (signs & Signs.LOG) != 0
            || ((signs & Signs.ABOUT_ETCD) != 0 && (!endedCommand || line.startsWith("[etcd] ")));
    if (continuesLog && (signs & Signs.JSON) == 0 && !line.startsWith("Error: ")) {
      release();
    }
    lines++;
    return log.read(raw);
  }

  /** Drops the errors that later output explains or replaces. */
  void drop(Predicate<CommandError> replaced) {
    withheld.stream().filter(replaced).forEach(error -> log.skip(error.raw()));
    withheld.removeIf(replaced);
    endedCommand &= !withheld.isEmpty();
  }

  private void release() throws LogException {
    for (CommandError error : withheld) {
      log.read(error.raw());
    }
    withheld.clear();
    endedCommand = false;
  }

  /** Whether it has only errors of commands, which the output of another host can replace too. */
  boolean awaitsOutput() {
    return endedCommand && !log.hasBegun();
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
