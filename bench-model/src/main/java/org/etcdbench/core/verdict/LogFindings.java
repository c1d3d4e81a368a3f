package org.etcdbench.core.verdict;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.LogEvents.Kind;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.verdict.cause.Logged;

/**
 * Reports slow operations from member logs, once per kind and row. Leader changes are detected
 * elsewhere.
 */
final class LogFindings {
  private static final Map<Kind, Code> CODES = new LinkedHashMap<>();

  static {
    CODES.put(Kind.SLOW_APPLY, Code.SLOW_APPLY);
    CODES.put(Kind.SLOW_REQUEST, Code.SLOW_APPLY);
    CODES.put(Kind.SLOW_FDATASYNC, Code.MEMBER_STALLED);
    CODES.put(Kind.LATE_HEARTBEAT, Code.MEMBER_STALLED);
    CODES.put(Kind.SLOW_READ_INDEX, Code.MEMBER_STALLED);
    CODES.put(Kind.OVERLOADED_NETWORK, Code.MEMBER_STALLED);
  }

  private LogFindings() {}

  static List<Finding> of(ScenarioResult row) {
    List<Finding> findings = new ArrayList<>();
    CODES.forEach(
        (kind, code) ->
            Logged.of(row, kind)
                .ifPresent(logged -> findings.add(new Finding(code, logged.sentence()))));
    return findings;
  }
}
