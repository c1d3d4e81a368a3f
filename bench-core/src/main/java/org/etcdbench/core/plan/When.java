package org.etcdbench.core.plan;

import java.time.Duration;
import org.etcdbench.core.scenario.Durations;

/** The time at which an event runs. */
public sealed interface When {
  /** Returns the time in profile syntax. */
  String label();

  /** A fixed time after the start of the load. */
  record At(Duration sinceBegin) implements When {
    @Override
    public String label() {
      return Durations.format(sinceBegin);
    }
  }

  /** A delay after the previous event finished, or after the load started if there is none. */
  record After(Duration pause) implements When {
    @Override
    public String label() {
      return "+" + Durations.format(pause);
    }
  }

  /** The moment at which the learner has caught up with the leader. */
  record CaughtUp() implements When {
    static final String LABEL = "caught-up";

    @Override
    public String label() {
      return LABEL;
    }
  }
}
