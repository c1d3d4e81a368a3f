package org.etcdbench.diagnose.report;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Evidence;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.QuorumWait;
import org.etcdbench.diagnose.rules.Ranking;
import org.etcdbench.diagnose.rules.SeparateCluster;
import org.etcdbench.diagnose.rules.Snapshot;
import org.etcdbench.diagnose.rules.UnreadMembers;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Tone;
import org.jspecify.annotations.Nullable;

/** One ranked answer from all evidence, with what was checked and what is missing. */
public final class DiagnosisView {
  private static final int MAX_DETAILED = 4;
  private static final int MAX_FACTS = 3;
  private static final int MAX_FILES = 3;
  private static final int MAX_PREFIXES = 7;
  private static final int MAX_FULL_FILES = 100;

  /** The bundle, two or more directories, and the file with its directory. */
  private static final Pattern DEEP_PATH = Pattern.compile("^(/?[^/]+)/[^/]+/.+/([^/]+/[^/]+)$");

  private final ClusterDiagnosis diagnosis;
  private final @Nullable LogAnalysis logs;
  private final List<Problem> problems;
  private final DiagnosisCommands commands;

  /** Creates a view that hides the parts of keys that can name a person. */
  public DiagnosisView(ClusterDiagnosis diagnosis, DiagnosisCommands commands) {
    this(diagnosis, commands, LogAnalysis::withHiddenKeys);
  }

  private DiagnosisView(
      ClusterDiagnosis diagnosis, DiagnosisCommands commands, UnaryOperator<LogAnalysis> shown) {
    this.commands = commands;
    this.diagnosis = diagnosis;
    this.logs = Optional.ofNullable(diagnosis.logs()).map(shown).orElse(null);
    this.problems = Ranking.of(logs().map(LogProblems::of).orElse(List.of()), diagnosis);
  }

  private Optional<LogAnalysis> logs() {
    return Optional.ofNullable(logs);
  }

  /** The problems, most serious first. */
  public List<Problem> problems() {
    return problems;
  }

  ClusterDiagnosis diagnosis() {
    return diagnosis;
  }

  Optional<QuorumWait> quorumWait() {
    return QuorumWait.of(diagnosis, problems);
  }

  Optional<UnreadMembers> unread() {
    return Optional.ofNullable(diagnosis.unread());
  }

  /** Whether running members were queried, but not all of them. */
  public boolean queriedOnlySome() {
    return unread().isPresent() && commands.cluster().isPresent();
  }

  List<NextStep> steps() {
    return commands.steps(unread(), quorumWait(), problems);
  }

  /** The overall answer. The names are part of the JSON format. */
  public enum Status {
    CRITICAL,
    WARNING,
    INCOMPLETE,
    NO_PROBLEM
  }

  /** Missing evidence and unrecognized warnings prevent an all-clear. */
  public Status status() {
    return switch (problems.isEmpty() ? Severity.NOTE : problems.get(0).severity()) {
      case CRITICAL -> Status.CRITICAL;
      case WARNING -> Status.WARNING;
      case NOTE ->
          diagnosis.gaps().isEmpty() && diagnosis.warnings().isEmpty()
              ? Status.NO_PROBLEM
              : Status.INCOMPLETE;
    };
  }

  public String headline() {
    String answer =
        unread().map(this::ofSomeMembers).or(this::unexplained).orElseGet(this::conclusion);
    List<String> clusters = Lists.transform(diagnosis.clusters(), SeparateCluster::name);
    return clusters.size() < 2
        ? answer
        : "%s The evidence has %s separate clusters, those of %s."
            .formatted(answer, clusters.size(), Words.list(clusters));
  }

  /** Good news about some members says nothing about the cluster. */
  private String ofSomeMembers(UnreadMembers unread) {
    String count = unread.read() + " of " + unread.listed() + " members";
    String limit =
        queriedOnlySome()
            ? "Only " + count + (unread.read() == 1 ? " was read" : " were read")
            : "The evidence has the status of only " + count;
    return status() == Status.INCOMPLETE
        ? limit + unexplained().map(". "::concat).orElse(", so the others may have problems.")
        : conclusion() + " " + limit + ".";
  }

  /** The error that leads the answer because no rule gives a warning. */
  private Optional<String> unexplained() {
    return status() == Status.INCOMPLETE
        ? LogProblems.unexplained(diagnosis.warnings())
        : Optional.empty();
  }

  private String conclusion() {
    if (diagnosis.hasUnreadFigures() && status() == Status.INCOMPLETE) {
      return "Some pasted figures were not read, and they may show a problem.";
    }
    if (!problems.isEmpty()) {
      Problem first = problems.get(0);
      return first.severity() == Severity.NOTE
          ? "Nothing serious"
              + (quorumWait().isPresent() ? "" : " or lasting")
              + " in this evidence, but see the notes."
          : RowWords.sentence(first.titleWithClusters());
    }
    if (!diagnosis.snapshots().isEmpty() && warnings().isEmpty()) {
      return SnapshotView.answer(diagnosis.snapshots()).get(0);
    }
    String limit = diagnosis.gaps().isEmpty() ? "." : ", but it does not cover everything.";
    return "No known problem in this evidence"
        + (warnings().isEmpty() ? limit : ", but it has other warnings.");
  }

  private List<String> warnings() {
    // the errors of clients only repeat a problem that a rule has found
    if (logs().isEmpty() && status() != Status.INCOMPLETE) {
      return List.of();
    }
    return LogView.otherWarnings(diagnosis.warnings(), unexplained().isPresent());
  }

  /** The document for a file, in which the names of keys are hidden. */
  public Document document() {
    return document(Snapshot.Name::hidden);
  }

  /** The document for a terminal, whose user needs the names to act on them. */
  public Document withKeyNames() {
    return new DiagnosisView(diagnosis, commands, UnaryOperator.identity())
        .document(Snapshot.Name::full);
  }

  private Document document(Function<Snapshot.Name, String> names) {
    Optional<SnapshotView> files =
        Optional.of(diagnosis.snapshots())
            .filter(all -> !all.isEmpty())
            .map(all -> new SnapshotView(all, names));
    Tone tone =
        unexplained().isPresent()
            ? Tone.WARN
            : problems.isEmpty() ? Tone.NEUTRAL : tone(problems.get(0));
    List<String> sentences =
        Stream.of(
                Stream.of(headline()),
                quorumWait().filter(this::leads).map(QuorumWait::sentence).stream(),
                SnapshotView.answer(diagnosis.snapshots()).stream())
            .flatMap(Function.identity())
            .distinct()
            .toList();
    Block answer = Block.Answer.of(tone, status().name().replace('_', ' '), sentences, "");
    // each further variant gives the details of one problem fewer, and lists one prefix fewer
    Block body =
        new Block.Fitted(
            plus(body(Integer.MAX_VALUE), files.map(SnapshotView::overview)),
            MAX_DETAILED,
            variant ->
                plus(
                    body(MAX_DETAILED - variant),
                    files.map(view -> view.summary(MAX_PREFIXES - variant))));
    List<Block> summary = new ArrayList<>(List.of(answer));
    summary.addAll(speeds().charts());
    summary.add(body);
    steps().forEach(step -> summary.add(new Block.Verbatim(step.label(), step.command())));
    return Document.of("", summary).plus(() -> plus(sections(), files.map(SnapshotView::sections)));
  }

  private SpeedsSection speeds() {
    return new SpeedsSection(diagnosis.speeds(), quorumWait());
  }

  /** Whether the headline names the slow members' problem. */
  private boolean leads(QuorumWait wait) {
    return wait.problem().equals(problems.get(0)) && wait.problem().severity() != Severity.NOTE;
  }

  private static <T> List<T> plus(List<T> first, Optional<List<T>> more) {
    return Stream.concat(first.stream(), more.stream().flatMap(List::stream)).toList();
  }

  static Tone tone(Problem problem) {
    return switch (problem.severity()) {
      case CRITICAL -> Tone.BAD;
      case WARNING -> Tone.WARN;
      case NOTE -> Tone.NEUTRAL;
    };
  }

  /** Every problem is at least named, however short the variant is. */
  private List<Block> body(int detailed) {
    boolean full = detailed == Integer.MAX_VALUE;
    // the shortest variant makes room for the commands
    int most = detailed == 1 && !steps().isEmpty() ? MAX_FACTS - 1 : MAX_FACTS;
    List<Block.Note> notes = new ArrayList<>();
    if (unexplained().isPresent()) {
      notes.add(note(Tone.NEUTRAL, "Advice", LogProblems.UNEXPLAINED_ADVICE));
    }
    for (int i = 0; i < problems.size(); i++) {
      Problem problem = problems.get(i);
      boolean headline = i == 0 && problem.severity() != Severity.NOTE;
      boolean advised = full || (i < detailed && problem.severity() != Severity.NOTE);
      String evidence = evidence(problem, full ? Integer.MAX_VALUE : i < detailed ? most : 1);
      String word =
          headline
              ? "Evidence"
              : RowWords.capitalized(problem.severity().name().toLowerCase(Locale.ROOT));
      notes.add(
          note(
              tone(problem),
              word,
              headline
                  ? evidence
                  : RowWords.sentence(problem.titleWithClusters()) + " " + evidence));
      quorumWait()
          .filter(wait -> wait.problem().equals(problem) && !leads(wait))
          .ifPresent(wait -> notes.add(note(Tone.NEUTRAL, "Quorum", wait.sentence())));
      if (advised) {
        notes.add(note(Tone.NEUTRAL, "Advice", problem.advice()));
      }
    }
    warnings().forEach(text -> notes.add(note(Tone.WARN, "Also logged", text)));
    if (!diagnosis.facts().isEmpty()) {
      notes.add(
          note(
              Tone.GOOD,
              "Checked",
              String.join(
                  " ", shortened(diagnosis.facts(), full ? Integer.MAX_VALUE : most + detailed))));
    }
    notes.addAll(gaps());
    String coverage =
        logs()
            .filter(any -> full)
            .map(logs -> " " + String.join(" ", LogAnswer.of(logs).coverage()))
            .orElse("");
    notes.add(note(Tone.NEUTRAL, "Read", listed(diagnosis.inputs(), full) + "." + coverage));
    if (!diagnosis.skipped().isEmpty()) {
      List<String> files =
          diagnosis.skipped().stream().map(one -> one.file() + " (" + one.reason() + ")").toList();
      notes.add(note(Tone.NEUTRAL, "Skipped", listed(files, full) + "."));
    }
    return List.of(new Block.Notes(notes));
  }

  /** The first sentences. If the first few leave out an affected member, all are named first. */
  private static String evidence(Problem problem, int most) {
    List<String> shown = shortened(problem.sentences(), most);
    List<String> first = shortened(problem.sentences(), Math.min(most, MAX_FACTS));
    boolean namesAll =
        problem.evidence().stream()
            .filter(one -> first.contains(one.sentence()))
            .map(Evidence::member)
            .collect(Collectors.toSet())
            .containsAll(problem.members());
    return namesAll
        ? String.join(" ", shown)
        : "This affects "
            + Words.list(problem.members().stream().sorted().toList())
            + ". "
            + String.join(" ", shortened(problem.sentences(), Math.max(1, most - 1)));
  }

  /** A support bundle has thousands of files, so only JSON lists them all. */
  private static String listed(List<String> all, boolean full) {
    int most = full ? MAX_FULL_FILES : MAX_FILES;
    List<String> files =
        full
            ? all
            : Lists.transform(all, path -> DEEP_PATH.matcher(path).replaceFirst("$1/.../$2"));
    return files.size() <= most + 1
        ? String.join(", ", files)
        : String.join(", ", files.subList(0, most))
            + " and "
            + Units.number(files.size() - most)
            + " more";
  }

  /** Gaps that the same step closes share a note. */
  private List<Block.Note> gaps() {
    Map<String, List<String>> byStep = new LinkedHashMap<>();
    // the suggested command names these members
    Optional<Conclusions.Gap> suggested =
        unread().filter(any -> commands.ofAllMembers().isPresent()).map(UnreadMembers::gap);
    diagnosis.gaps().stream()
        .filter(gap -> !suggested.equals(Optional.of(gap)))
        .forEach(
            gap -> byStep.computeIfAbsent(gap.how(), how -> new ArrayList<>()).add(gap.what()));
    return byStep.entrySet().stream()
        .map(
            one ->
                note(
                    Tone.NEUTRAL,
                    "Not checked",
                    RowWords.capitalized(Words.list(one.getValue())) + ". " + one.getKey()))
        .toList();
  }

  private static List<String> shortened(List<String> sentences, int most) {
    return sentences.size() <= most
        ? sentences
        : Stream.concat(
                sentences.stream().limit(most),
                Stream.of("(" + (sentences.size() - most) + " more with --full)"))
            .toList();
  }

  private static Block.Note note(Tone tone, String word, String text) {
    return new Block.Note(tone, word, "", text, "");
  }

  private List<Section> sections() {
    List<Section> sections = new ArrayList<>();
    speeds().section().ifPresent(sections::add);
    Optional.ofNullable(diagnosis.history()).flatMap(HistorySection::of).ifPresent(sections::add);
    logs().map(LogView::details).ifPresent(sections::addAll);
    return sections;
  }
}
