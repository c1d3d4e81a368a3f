package org.etcdbench.report.scaleout;

import java.util.List;

/**
 * The override that adds writes over all members to the gentle load of the {@code writes} profile.
 * The profile itself lacks that test, because baselines depend on its tests.
 */
public final class SpreadWrites {
  public static final String KEY = "target";
  public static final List<String> VALUES = List.of("leader", "all");
  public static final String VALUE = String.join(",", VALUES);

  /** The override is left out if the user sets one of these, as some members might get no load. */
  public static final List<String> OVERRULED_BY = List.of(KEY, "conns", "rate", "load", "clients");

  private SpreadWrites() {}
}
