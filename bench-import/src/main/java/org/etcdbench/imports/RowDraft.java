package org.etcdbench.imports;

import static org.etcdbench.core.util.Units.PERCENT;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.jspecify.annotations.Nullable;

/** Builds one result row during parsing. Not thread-safe. */
final class RowDraft {
  /** The default error limit of a profile. */
  private static final double MAX_ERROR_PCT = 0.1;

  private final String source;
  private final ScenarioDraft scenario = new ScenarioDraft();
  private final FiguresDraft figures = new FiguresDraft();
  private final List<Finding> findings = new ArrayList<>();
  private final Map<ScenarioKey, Blank> blanks = new EnumMap<>(ScenarioKey.class);
  private @Nullable String etcdVersion;
  private String mismatch = "";
  private final List<String> labels = new ArrayList<>();
  private final List<String> remarks = new ArrayList<>();
  private final List<Map.Entry<ScenarioKey, String>> described = new ArrayList<>();
  private @Nullable String statedVersion;
  private String failure = "";
  private @Nullable Origin origin;
  private @Nullable TableOrigin tableOrigin;
  private boolean runOfSource;
  private @Nullable String run;
  private final List<UnreadOperation> unreadOperations = new ArrayList<>();
  private @Nullable StatedSize titledSize;
  private @Nullable StatedSize mentionedSize;
  private List<SectionTitle> titles = List.of();
  private Set<Integer> unquotableLevels = Set.of();

  /** A blank cell that may have been merged with the value above it. */
  private record Blank(String place, String above) {}

  /** Starts a row; {@code source} is its file and location. */
  RowDraft(String source) {
    this.source = source;
  }

  String source() {
    return source;
  }

  /** Returns a key's value, or the value above if the cell is blank. */
  Optional<String> known(ScenarioKey key) {
    Blank blank = blanks.get(key);
    return scenario.get(key).or(() -> Optional.ofNullable(blank).map(Blank::above));
  }

  ScenarioDraft scenario() {
    return scenario;
  }

  FiguresDraft figures() {
    return figures;
  }

  void etcdVersion(String version) {
    etcdVersion = version;
    statedVersion = version;
  }

  /** The etcd version that the file gives for this row. */
  Optional<String> statedVersion() {
    return Optional.ofNullable(statedVersion);
  }

  /** Records a remark on a key, which may be all that distinguishes this row from another. */
  void remark(String text) {
    remarks.add(text);
  }

  String remarks() {
    return String.join(", ", remarks);
  }

  /** Records keys that a cell states in words; see {@link #applyDescription}. */
  void describe(Map<ScenarioKey, String> keys) {
    described.addAll(keys.entrySet());
  }

  /**
   * Sets the described keys, once all other cells have been read.
   *
   * @throws ImportException if another cell contradicts one
   */
  void applyDescription() throws ImportException {
    described.sort(Map.Entry.comparingByKey());
    for (Map.Entry<ScenarioKey, String> key : described) {
      if (!scenario.fill(key.getKey(), key.getValue())) {
        throw new ImportException(
            source,
            "has two values for "
                + key.getKey().label()
                + ", "
                + key.getValue()
                + " and "
                + scenario.get(key.getKey()).orElse("")
                + "; remove one of them");
      }
    }
  }

  /** Records the most frequent error of the failed requests. */
  void failure(String message) {
    failure = message;
  }

  /** Records a blank key cell and the value above it. */
  void blank(ScenarioKey key, String place, String above) {
    blanks.put(key, new Blank(place, above));
  }

  /** Warns that the preceding command does not match this row, so its settings are unused. */
  void mismatch(String why, Notes notes) {
    mismatch = "; " + why;
    notes.warn(source + ": " + why);
  }

  void add(Finding finding) {
    findings.add(finding);
  }

  void origin(Origin from) {
    origin = from;
  }

  /** Empty for the row of a table. */
  Optional<Origin> origin() {
    return Optional.ofNullable(origin);
  }

  void tableOrigin(TableOrigin from) {
    tableOrigin = from;
  }

  /** Empty for the output of a tool. */
  Optional<TableOrigin> tableOrigin() {
    return Optional.ofNullable(tableOrigin);
  }

  /** Records the levels of the origin's titles that must not become a label. */
  void unquotable(Set<Integer> levels) {
    unquotableLevels = Set.copyOf(levels);
  }

  boolean mayQuote(int level) {
    return !unquotableLevels.contains(level);
  }

  /** Returns a value that rows share if their keys and variants are equal so far. */
  Object identity() {
    return List.of(scenario.known(), List.copyOf(labels));
  }

  /** Marks this row as one of several runs in its line of a table. */
  void runOfSource() {
    runOfSource = true;
  }

  /** Marks this row of a table as the run with this number. */
  void run(String number) {
    run = number;
  }

  /** Returns a value that differs between the runs of a test; empty if the row has none. */
  Optional<Object> runIdentity() {
    if (run != null) {
      return Optional.of(run);
    }
    // a trimmed output may lack the figures of a signature
    boolean output = origin != null && origin.repeatable() && figures.perSec().isPresent();
    return figures
        .signature()
        .map(Object.class::cast)
        .or(() -> output ? Optional.of(figures.values()) : Optional.empty());
  }

  void add(UnreadOperation cell) {
    unreadOperations.add(cell);
  }

  boolean hasUnreadOperation() {
    return !unreadOperations.isEmpty();
  }

  /** Records the titles that may supply missing keys; see {@link ContextKeys}. */
  void titles(List<SectionTitle> nearestFirst) {
    titles = nearestFirst;
  }

  List<SectionTitle> titles() {
    return titles;
  }

  /** Returns a value that only the runs of the same test share. */
  Object test() {
    if (run != null) {
      return identity();
    }
    if (runOfSource) {
      return List.of(source, scenario.known());
    }
    return origin != null && origin.repeatable() ? List.of(origin, scenario.known()) : this;
  }

  /** Records the cluster size in a title above an output. */
  void titledSize(StatedSize size) {
    titledSize = size;
  }

  Optional<StatedSize> titledSize() {
    return Optional.ofNullable(titledSize);
  }

  /** Records the last cluster size in any text above the row. */
  void mentionedSize(StatedSize size) {
    mentionedSize = size;
  }

  Optional<StatedSize> mentionedSize() {
    return Optional.ofNullable(mentionedSize);
  }

  /** The number of addresses in the row's command; 0 without a command. */
  int endpoints() {
    String list =
        origin()
            .map(Origin::settings)
            .or(() -> tableOrigin().map(TableOrigin::settings))
            .map(settings -> settings.get(Origin.ENDPOINTS))
            .orElse("");
    return (int) Splitter.on(',').omitEmptyStrings().splitToStream(list).distinct().count();
  }

  /** Adds text to the variant, behind any that the user gives. */
  void label(String text) {
    labels.add(text);
  }

  /**
   * Adds the user's defaults.
   *
   * @throws ImportException if the operation is still missing, or a blank cell is ambiguous
   */
  void complete(GivenKeys given, Notes notes) throws ImportException {
    Optional<Operation> operation = given.operation();
    if (operation.isPresent() && scenario.get(ScenarioKey.OPERATION).isEmpty()) {
      for (UnreadOperation cell : unreadOperations) {
        cell.require(operation.get());
      }
    }
    for (Map.Entry<ScenarioKey, String> key : given.keys().entrySet()) {
      refuseMerged(key.getKey(), key.getValue());
      if (!scenario.fill(key.getKey(), key.getValue())) {
        notes.contradicts(key.getKey());
      }
    }
    refuseBlank(ScenarioKey.OPERATION);
    if (scenario.get(ScenarioKey.OPERATION).isEmpty()) {
      throw lacks("the operation", operationAdvice(), notes);
    }
    refuseBlank(ScenarioKey.MEMBERS);
    if (scenario.presumesRange() && tableOrigin == null) {
      notes.warn(
          "reads without their command line are taken to be of one key; for other reads, set -p operation=list, keys or count");
    }
    if (etcdVersion == null && !given.etcdVersion().isEmpty()) {
      etcdVersion = given.etcdVersion();
    }
  }

  /**
   * Builds the completed row.
   *
   * @throws ImportException if it is inconsistent
   */
  ScenarioResult row() throws ImportException {
    try {
      labels.forEach(scenario::addVariant);
      labels.clear();
      return row(scenario.scenario(), figures.figures());
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new ImportException(source, String.valueOf(e.getMessage()));
    }
  }

  private void refuseMerged(ScenarioKey key, String given) throws ImportException {
    Blank blank = blanks.get(key);
    boolean merged = blank != null && scenario.get(key).orElse(blank.above()).equals(blank.above());
    boolean needless =
        key == ScenarioKey.CONSISTENCY
            && scenario.get(ScenarioKey.OPERATION).equals(Optional.of(Operation.PUT.label()));
    if (blank != null && merged && !needless && !blank.above().equals(given)) {
      throw new ImportException(
          blank.place(),
          "the cell is blank and the value above it is "
              + blank.above()
              + ", so it may be a merged cell; enter the value, or enter '-' to use -p "
              + key.label()
              + "="
              + given);
    }
  }

  private void refuseBlank(ScenarioKey key) throws ImportException {
    Blank blank = blanks.get(key);
    if (blank != null && scenario.get(key).isEmpty()) {
      throw new ImportException(
          blank.place(),
          "the cell is blank and the value above it is "
              + blank.above()
              + ", so it may be a merged cell; enter the value");
    }
  }

  /** A title such as {@code Lists} does not set the operation, but would contradict another. */
  private String operationAdvice() {
    return "set it for all rows with -p operation="
        + SectionTitle.ofOperation(titles)
            .map(title -> title.operations().iterator().next().label())
            .orElse("put (or range)");
  }

  /** The error for a required value that neither the file nor the user gives. */
  ImportException lacks(String what, String advice, Notes notes) {
    return new ImportException(
        source,
        "does not specify "
            + what
            + notes.unread()
            + (notes.unread().isEmpty() ? "; " : ". If none of them holds it, ")
            + advice
            + mismatch,
        notes.unreadColumns());
  }

  private ScenarioResult row(Scenario known, ImportedFigures all) {
    ImportedRow imported = new ImportedRow(source, scenario.unknown(), all, etcdVersion, null);
    List<Finding> judged = new ArrayList<>(findings);
    errors(all, judged);
    ScenarioResult unjudged = ScenarioResult.of(known, imported, new Verdict(List.of()));
    if (judged.stream().noneMatch(finding -> finding.code() == Code.LITTLES_LAW)) {
      LittlesLaw.finding(unjudged, all).ifPresent(judged::add);
    }
    return ScenarioResult.of(known, imported, new Verdict(judged));
  }

  private void errors(ImportedFigures all, List<Finding> judged) {
    Long errors = all.errors();
    Long requests = all.requests();
    boolean told =
        judged.stream().anyMatch(f -> f.code() == Code.ERRORS || f.code() == Code.SOME_ERRORS);
    if (errors == null || errors == 0 || told) {
      return;
    }
    double pct = requests == null ? PERCENT : PERCENT * errors / requests;
    judged.add(
        new Finding(
            pct > MAX_ERROR_PCT ? Code.ERRORS : Code.SOME_ERRORS,
            String.format(
                Locale.ROOT,
                "%d of %s requests failed (limit %s%%)%s",
                errors,
                requests == null ? "an unknown number of" : requests,
                MAX_ERROR_PCT,
                failure.isEmpty() ? "" : ": " + failure)));
  }
}
