package org.etcdbench.core.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The type of experiment behind a result. Different kinds are never compared. */
public enum ResultKind {
  /** Tests under a fixed load, measured or imported. */
  RUN("a run"),
  /** A capacity search. */
  CAPACITY("a capacity search"),
  /** A load on a cluster that was disturbed, or observed while it changed. */
  DISTURBANCE("a disturbance");

  private final String noun;

  ResultKind(String noun) {
    this.noun = noun;
  }

  /** Returns a noun phrase for messages, such as {@code a capacity search}. */
  public String noun() {
    return noun;
  }

  static ResultKind of(List<CapacityResult> searches, @Nullable DisturbResult disturbance) {
    if (disturbance != null) {
      return DISTURBANCE;
    }
    return searches.isEmpty() ? RUN : CAPACITY;
  }
}
