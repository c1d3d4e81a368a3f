package org.etcdbench.diagnose.evidence;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.etcdbench.diagnose.rules.EvidenceException;

/**
 * Splits the tables of etcdctl into rows. They have ASCII borders up to 3.6, and Unicode ones in
 * 3.7. Stateful.
 */
final class EtcdctlTables {
  /** The characters that separate cells. */
  private static final String BARS = "|\u2502";

  private static final Pattern BORDER = Pattern.compile("[-+\u2500-\u257f]+");

  /** A table has one of these columns. Other programs' tables may also begin with an ID. */
  private static final Set<String> OWN_HEADINGS =
      Set.of("db size", "db size/in use", "raft term", "peer addrs", "health", "hash");

  /** Receives the parts of a table. */
  interface Receiver {
    void begin();

    /** Takes a row, with the headings of its table in lowercase. */
    void row(List<String> headings, List<String> cells) throws EvidenceException;

    void end();
  }

  private final Receiver receiver;
  private List<String> headings = List.of();

  /** The last row, which the next line may continue. */
  private final List<String> row = new ArrayList<>();

  private long rowLine;
  private boolean hasRows;

  EtcdctlTables(Receiver receiver) {
    this.receiver = receiver;
  }

  /**
   * Reads a line without its indent, and returns whether it belongs to a table.
   *
   * @throws IllegalArgumentException if it is an incomplete row
   */
  boolean read(String line, long number) throws EvidenceException {
    if (BARS.indexOf(line.charAt(0)) < 0) {
      boolean border = !headings.isEmpty() && BORDER.matcher(line).matches();
      // a border ends a table that has rows, so that other programs' bars are not taken for rows
      if (border && hasRows) {
        end();
      } else if (!border) {
        flush();
      }
      return border;
    }
    List<String> cells = Splitter.on(line.charAt(0)).trimResults().splitToList(line.substring(1));
    String first = Ascii.toLowerCase(cells.get(0));
    if (first.equals("endpoint") || first.equals("id")) {
      begin(cells.stream().map(Ascii::toLowerCase).toList());
    } else if (first.isEmpty() && !row.isEmpty() && cells.size() == headings.size()) {
      continueRow(cells);
    } else if (!headings.isEmpty() && !first.matches("[-: ]*")) {
      flush();
      if (cells.size() != headings.size()) {
        throw new IllegalArgumentException("the row does not have the columns of its heading");
      }
      row.addAll(cells);
      rowLine = number;
      hasRows = true;
    }
    return !headings.isEmpty();
  }

  private void begin(List<String> names) throws EvidenceException {
    end();
    boolean ofMembers = names.get(0).equals("endpoint") || names.contains("peer addrs");
    if (ofMembers && !Collections.disjoint(names, OWN_HEADINGS)) {
      headings = names;
      receiver.begin();
    }
  }

  /** etcdctl wraps a long error into further lines. */
  private void continueRow(List<String> more) {
    for (int i = 0; i < row.size(); i++) {
      if (row.get(i).length() < ClientErrors.MAX_ERROR_CHARS) {
        row.set(i, (row.get(i) + " " + more.get(i)).strip());
      }
    }
  }

  private void flush() throws EvidenceException {
    if (!row.isEmpty()) {
      List<String> cells = List.copyOf(row);
      row.clear();
      try {
        receiver.row(headings, cells);
      } catch (IllegalArgumentException e) {
        throw new BadRowException(rowLine, e);
      }
    }
  }

  /** Ends the current table, which may lack its last border. */
  void end() throws EvidenceException {
    if (headings.isEmpty()) {
      return;
    }
    try {
      flush();
    } finally {
      headings = List.of();
      hasRows = false;
      receiver.end();
    }
  }
}
