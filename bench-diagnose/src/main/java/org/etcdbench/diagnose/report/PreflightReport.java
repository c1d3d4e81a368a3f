package org.etcdbench.diagnose.report;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.report.write.Field;
import org.etcdbench.report.write.Listing;
import org.etcdbench.report.write.OperatorFormat;
import org.etcdbench.report.write.TerminalWriter;
import org.jspecify.annotations.Nullable;

/** The results of the preflight checks, in display order. */
public record PreflightReport(List<Check> checks) {
  private static final List<Field<Check>> FIELDS =
      List.of(
          Field.<Check>of("CHECK", "check", check -> check.topic().label()),
          Field.<Check>of("SUBJECT", "of", Check::subject),
          Field.<Check, Verdict>of("VERDICT", "verdict", Check::verdict, verdict -> verdict.name()),
          Field.<Check>of("FOUND", "found", Check::found),
          Field.<Check>of("LIMIT", "limit", Check::limit),
          Field.<Check>of("SOURCE", "source", Check::source));

  public PreflightReport {
    checks = List.copyOf(checks);
  }

  /** Whether no check failed. Warnings do not count as failures. */
  public boolean fit() {
    return checks.stream().noneMatch(check -> check.verdict() == Verdict.FAIL);
  }

  /**
   * Whether a member gave no status, or may be unknown. One that responded at its advertised URL
   * was not skipped, although some checks need it among the endpoints.
   */
  public boolean skippedMember() {
    return checks.stream()
        .filter(check -> check.topic() == Topic.HEALTH || check.topic() == Topic.MEMBERS)
        .anyMatch(check -> check.verdict() == Verdict.UNKNOWN);
  }

  public void write(OperatorFormat format, Appendable out) throws IOException {
    if (format == OperatorFormat.TABLE) {
      TerminalWriter.PLAIN.writeFull(new PreflightView(checks).document(), out);
      return;
    }
    listing().write(format, out);
  }

  private Listing<Check> listing() {
    Map<String, @Nullable Object> facts = new LinkedHashMap<>();
    facts.put("fit", fit());
    facts.put("skippedMember", skippedMember());
    return Listing.of("checks", jsonFields(), checks)
        .withLines(PreflightReport::line)
        .withFacts(facts, new PreflightView(checks).inWords());
  }

  private static List<Field<Check>> jsonFields() {
    List<Field<Check>> fields = new ArrayList<>(FIELDS);
    fields.set(
        2,
        Field.<Check>of(
            "VERDICT", "verdict", check -> check.verdict().name().toLowerCase(Locale.ROOT)));
    return fields;
  }

  private static String line(Check check) {
    return String.join(
        ", ",
        check.verdict().name(),
        check.topic().label(),
        check.subject(),
        check.found(),
        "limit: " + check.limit());
  }
}
