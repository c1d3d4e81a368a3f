package org.etcdbench.report.quorum;

import java.util.List;
import java.util.Locale;

/** The mean latencies that are predicted for the clients of all members. */
public enum ClientFigure {
  WRITES("Writes, all members", "Writes over all members"),
  SLOWEST_WRITES("Writes, slowest member", "Writes through the slowest member"),
  READS("Linearizable reads, all members", "Reads over all members"),
  SLOWEST_READS("Linearizable reads, slowest", "Reads through the slowest member");

  private final String label;
  private final String subject;

  ClientFigure(String label, String subject) {
    this.label = label;
    this.subject = subject;
  }

  /** The name in a table. */
  public String label() {
    return label;
  }

  /** The name at the start of a sentence. */
  public String subject() {
    return subject;
  }

  /** The name in JSON. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean isOfWrites() {
    return this == WRITES || this == SLOWEST_WRITES;
  }

  public boolean isOfSlowest() {
    return this == SLOWEST_WRITES || this == SLOWEST_READS;
  }

  /** The figures to show. Which of several similar members is the slowest is mostly chance. */
  public static List<ClientFigure> shown(boolean slowMembers) {
    return slowMembers ? List.of(values()) : List.of(WRITES, READS);
  }
}
