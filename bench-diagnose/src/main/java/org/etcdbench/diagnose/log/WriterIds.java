package org.etcdbench.diagnose.log;

import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.LogEntry;

/** Finds the ID with which a line names the member that wrote it, as opposed to a peer. */
final class WriterIds {
  private static final int MAX_HEX_DIGITS = 16;

  /** A few lines of etcd's server.go have the ID in decimal. */
  private static final Pattern DECIMAL = Pattern.compile("\\d{17,20}");

  private static final String ID = "([0-9a-f]{2,16})";

  /**
   * The messages of raft's node.go and raft.go, and the start in the text log of etcdserver's
   * raft.go. The word after a leading ID must fit too, because "added" is also hexadecimal.
   */
  private static final Pattern IN_MESSAGE =
      Pattern.compile(
          "(?:raft\\.node:|newRaft|(?:re)?starting member) "
              + ID
              + " |"
              + ID
              + " (?:became|is starting|received|has received|sends|sent|stepped|switched"
              + "|no leader|\\[(?:term|logterm|commit|quorum))");

  private WriterIds() {}

  /** The ID in hexadecimal; empty if the entry does not name its writer. */
  static String in(LogEntry entry) {
    if (entry.foreign()) {
      return "";
    }
    String field = entry.text("local-member-id");
    if (field.length() > MAX_HEX_DIGITS && DECIMAL.matcher(field).matches()) {
      return new BigInteger(field).toString(16);
    }
    // a member logs the ID 0 before it knows its own
    if (field.length() > 1) {
      return field;
    }
    Matcher message = IN_MESSAGE.matcher(entry.message());
    return message.lookingAt() ? message.group(message.start(1) < 0 ? 2 : 1) : "";
  }

  /** Whether two lines with these IDs may be of one member. */
  static boolean mayBeSame(String id, String other) {
    return id.isEmpty() || other.isEmpty() || id.equals(other);
  }
}
