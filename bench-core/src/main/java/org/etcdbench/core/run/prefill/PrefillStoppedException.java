package org.etcdbench.core.run.prefill;

import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.run.checks.ClusterFindings;

/** A guard stopped the prefill of an existing cluster. */
public final class PrefillStoppedException extends ClusterException {
  private static final long serialVersionUID = 1L;

  private final Trouble.Kind kind;

  /** The message without advice, because the summary of a run gives its own. */
  private final String reason;

  PrefillStoppedException(Trouble trouble, String advice) {
    super(reason(trouble) + advice);
    this.reason = reason(trouble);
    this.kind = trouble.kind();
  }

  private static String reason(Trouble trouble) {
    return "the prefill was stopped: " + trouble.sentence();
  }

  /** The stop as a finding of the run; empty unless it was to protect other clients. */
  public Optional<Finding> protectiveStop() {
    return kind == Trouble.Kind.PROBE_LATENCY || kind == Trouble.Kind.LEADER_CHANGED
        ? Optional.of(ClusterFindings.of(new Trouble(kind, reason)))
        : Optional.empty();
  }
}
