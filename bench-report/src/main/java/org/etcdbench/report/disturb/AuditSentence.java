package org.etcdbench.report.disturb;

import java.util.Locale;
import java.util.stream.Collectors;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.util.Units;

/** Describes an audit of writes. */
final class AuditSentence {
  private AuditSentence() {}

  /** A member that one run skipped may have been checked in another. */
  private static String skipped(WriteAudit audit) {
    boolean sometimes = audit.notChecked().stream().anyMatch(audit.asked()::contains);
    return audit.notChecked().isEmpty()
        ? ""
        : "; not checked"
            + (sometimes ? " in every run: " : ": ")
            + String.join(", ", audit.notChecked());
  }

  static String of(WriteAudit audit) {
    String audited =
        String.format(
            Locale.ROOT,
            " (%,d checked on %s%s)",
            audit.acknowledged(),
            Units.count(audit.asked().size(), "member"),
            skipped(audit));
    if (audit.clean()) {
      return "No acknowledged write was lost" + audited + ".";
    }
    String lost =
        audit.lost().entrySet().stream()
            .map(at -> String.format(Locale.ROOT, "%,d on %s", at.getValue(), at.getKey()))
            .collect(Collectors.joining(", "));
    return "Acknowledged writes are missing: "
        + lost
        + audited
        + (audit.examples().isEmpty() ? "" : ". Examples: " + String.join("; ", audit.examples()))
        + ".";
  }
}
