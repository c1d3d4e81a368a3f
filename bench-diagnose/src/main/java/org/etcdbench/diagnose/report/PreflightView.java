package org.etcdbench.diagnose.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.util.StoredTexts;

/** The answer of {@code preflight}. Its summary has only the checks that did not pass. */
public record PreflightView(List<Check> checks) {
  private static final List<Verdict> WORST_FIRST =
      List.of(Verdict.FAIL, Verdict.WARN, Verdict.UNKNOWN, Verdict.PASS);

  /** A slow disk gets these warnings on each of its members, with different figures. */
  private static final Set<Check.Topic> OF_DISKS =
      EnumSet.of(Check.Topic.WAL_FSYNC, Check.Topic.BACKEND_COMMIT);

  public Document document() {
    List<Block> blocks = new ArrayList<>();
    // the join estimate comes first, because it is made only when the user asks for it
    checks.stream()
        .filter(check -> check.topic() == Check.Topic.JOIN)
        .forEach(check -> blocks.add(join(check)));
    blocks.add(answer());
    List<Block.Note> all =
        sorted().map(check -> note(List.of(check), check.subject(), true)).toList();
    blocks.add(new Block.Fitted(List.of(new Block.Notes(all)), 1, variant -> List.of(summary())));
    return Document.of("", blocks);
  }

  private static Block join(Check check) {
    String text = (check.verdict() == Verdict.UNKNOWN ? "no estimate: " : "") + check.found();
    return Block.Answer.of(tone(check), "JOIN", List.of(RowWords.sentence(text)), "");
  }

  private static Tone tone(Check check) {
    return switch (check.verdict()) {
      case PASS -> Tone.GOOD;
      case WARN -> Tone.WARN;
      case FAIL -> Tone.BAD;
      case UNKNOWN -> Tone.NEUTRAL;
    };
  }

  private long count(Verdict verdict) {
    return checks.stream().filter(check -> check.verdict() == verdict).count();
  }

  private boolean ofCluster() {
    return checks.stream().anyMatch(check -> check.topic() == Check.Topic.HEALTH);
  }

  private Block answer() {
    if (count(Verdict.FAIL) > 0) {
      return Block.Answer.of(
          Tone.BAD, "NOT READY", List.of("This setup is " + inWords() + "."), "");
    }
    if (count(Verdict.UNKNOWN) > 0) {
      return Block.Answer.of(Tone.NEUTRAL, "INCOMPLETE", List.of(RowWords.sentence(inWords())), "");
    }
    String sentence = RowWords.sentence((ofCluster() ? "the cluster is " : "") + inWords());
    return Block.Answer.of(
        count(Verdict.WARN) > 0 ? Tone.WARN : Tone.GOOD, "READY", List.of(sentence), "");
  }

  /** The answer and the number of checks with each verdict, as a phrase. */
  public String inWords() {
    long unknown = count(Verdict.UNKNOWN);
    String ready = ofCluster() ? "ready for a benchmark" : "this machine is ready";
    String skipped =
        new PreflightReport(checks).skippedMember() ? ", and a member was skipped" : "";
    String withoutFailure =
        unknown == 0
            ? ready
            : "no check failed, but "
                + unknown
                + " of "
                + checks.size()
                + " could not be made"
                + skipped;
    String answer =
        count(Verdict.FAIL) == 0
            ? withoutFailure + (ofCluster() ? "" : "; no cluster was checked")
            : "not ready for a benchmark";
    return Stream.of(Verdict.values())
        .filter(verdict -> count(verdict) > 0)
        .map(verdict -> count(verdict) + " " + verdict)
        .collect(Collectors.joining(", ", answer + ": ", ""));
  }

  private Stream<Check> sorted() {
    return checks.stream()
        .sorted(Comparator.comparingInt(check -> WORST_FIRST.indexOf(check.verdict())));
  }

  /**
   * One note for each group of like checks. Members that the previous note names are not repeated.
   */
  private Block summary() {
    Map<List<Object>, List<Check>> alike = new LinkedHashMap<>();
    sorted()
        .filter(check -> check.verdict() != Verdict.PASS)
        .forEach(
            check ->
                alike
                    .computeIfAbsent(
                        List.of(check.verdict(), check.topic(), likeness(check)),
                        first -> new ArrayList<>())
                    .add(check));
    List<Block.Note> notes = new ArrayList<>();
    List<String> previous = List.of();
    for (List<Check> group : alike.values()) {
      List<String> subjects = group.stream().map(Check::subject).distinct().toList();
      boolean again =
          subjects.size() > 1
              && subjects.equals(previous)
              && group.get(0).verdict() == Verdict.WARN;
      notes.add(note(group, again ? "the same members" : String.join(", ", subjects), false));
      previous = subjects;
    }
    return new Block.Notes(notes);
  }

  /** What similar checks share. A check that could not be made usually has a single reason. */
  private static String likeness(Check check) {
    return check.verdict() == Verdict.UNKNOWN || OF_DISKS.contains(check.topic())
        ? ""
        : check.found();
  }

  private static Block.Note note(List<Check> group, String subjects, boolean full) {
    Check check =
        Collections.max(
            group, Comparator.comparingDouble(one -> Objects.requireNonNullElse(one.p99Ms(), 0.0)));
    boolean same = group.stream().allMatch(one -> one.found().equals(check.found()));
    String which = (check.verdict() == Verdict.WARN ? "worst on " : "on ") + check.subject() + ", ";
    String text = (same ? "" : which) + StoredTexts.clause(check.found()) + ".";
    if (full || check.verdict() != Verdict.UNKNOWN) {
      text += " Expected: " + check.limit() + (full ? " (" + check.source() + ")." : ".");
    }
    return new Block.Note(
        tone(check),
        check.verdict().name(),
        check.topic().label() + " (" + subjects + ")",
        text,
        "");
  }
}
