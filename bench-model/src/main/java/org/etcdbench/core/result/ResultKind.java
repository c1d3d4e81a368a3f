package org.etcdbench.core.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The type of experiment behind a result. Different kinds are never compared. */
public enum ResultKind {
  /** Tests under a fixed load, measured or imported. */
  RUN("a run", "run", /* hasTrials= */ false),
  /** A capacity search. One that stopped before it recorded a search is stored like a run. */
  CAPACITY("a capacity search", "capacity", /* hasTrials= */ true),
  /** A load on a cluster that was disturbed, or observed while it changed; also a storage test. */
  DISTURBANCE("a disturbance", "disturb", /* hasTrials= */ false);

  private final String noun;
  private final String command;
  private final boolean hasTrials;

  ResultKind(String noun, String command, boolean hasTrials) {
    this.noun = noun;
    this.command = command;
    this.hasTrials = hasTrials;
  }

  /** Returns a noun phrase for messages, such as {@code a capacity search}. */
  public String noun() {
    return noun;
  }

  /** The command that measures such a result. */
  public String command() {
    return command;
  }

  /** Whether the rows are trials: their rates differ each time, and some overload on purpose. */
  public boolean hasTrials() {
    return hasTrials;
  }

  static ResultKind of(List<CapacityResult> searches, @Nullable DisturbResult disturbance) {
    if (disturbance != null) {
      return DISTURBANCE;
    }
    return searches.isEmpty() ? RUN : CAPACITY;
  }
}
