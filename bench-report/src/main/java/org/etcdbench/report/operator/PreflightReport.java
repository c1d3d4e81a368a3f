package org.etcdbench.report.operator;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Verdict;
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

  private static final int COLUMNS = 120;
  private static final int FOUND = 3;
  private static final List<Integer> MAX_WIDTHS = List.of(14, 17, 7, 0, 20, 26);

  public PreflightReport {
    checks = List.copyOf(checks);
  }

  /** Whether no check failed. Warnings do not count as failures. */
  public boolean fit() {
    return checks.stream().noneMatch(check -> check.verdict() == Verdict.FAIL);
  }

  public void write(OperatorFormat format, Appendable out) throws IOException {
    if (format == OperatorFormat.TABLE) {
      writeJoinEstimate(out);
      writeTable(checks, out);
      out.append('\n').append(inWords()).append('\n');
      return;
    }
    listing().write(format, out);
  }

  /** Writes the overall verdict and the checks that did not pass. */
  public void writeSummary(Appendable out) throws IOException {
    writeJoinEstimate(out);
    out.append(inWords()).append('\n');
    List<Check> others = checks.stream().filter(of -> of.verdict() != Verdict.PASS).toList();
    if (!others.isEmpty()) {
      out.append('\n');
      writeTable(others, out);
    }
  }

  /** The join estimate comes first, because it is made only when the user asks for it. */
  private void writeJoinEstimate(Appendable out) throws IOException {
    for (Check check : checks) {
      if (check.topic() == Check.Topic.JOIN) {
        String prefix = check.verdict() == Verdict.UNKNOWN ? "no join estimate: " : "";
        out.append(String.join("\n", WrappedTable.wrap(prefix + check.found(), COLUMNS)));
        out.append("\n\n");
      }
    }
  }

  private static void writeTable(List<Check> checks, Appendable out) throws IOException {
    List<List<String>> rows =
        checks.stream()
            .map(check -> FIELDS.stream().map(field -> field.text().apply(check)).toList())
            .toList();
    new WrappedTable(FIELDS.stream().map(Field::header).toList(), MAX_WIDTHS, FOUND, COLUMNS, rows)
        .write(out);
  }

  private Listing<Check> listing() {
    Map<String, @Nullable Object> facts = new LinkedHashMap<>();
    facts.put("fit", fit());
    return Listing.of("checks", jsonFields(), checks)
        .withLines(PreflightReport::line)
        .withFacts(facts, inWords());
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

  private String inWords() {
    Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);
    checks.forEach(check -> counts.merge(check.verdict(), 1, Integer::sum));
    List<String> words = new ArrayList<>();
    counts.forEach((verdict, count) -> words.add(count + " " + verdict));
    int unknown = counts.getOrDefault(Verdict.UNKNOWN, 0);
    boolean ofCluster = checks.stream().anyMatch(check -> check.topic() == Check.Topic.HEALTH);
    String ready = ofCluster ? "ready for a benchmark" : "this machine is ready";
    String withoutFailure =
        unknown == 0
            ? ready
            : "no check failed, but " + unknown + " of " + checks.size() + " could not be made";
    String answer =
        fit()
            ? withoutFailure + (ofCluster ? "" : "; no cluster was checked")
            : "not ready for a benchmark";
    return answer + ": " + String.join(", ", words);
  }
}
