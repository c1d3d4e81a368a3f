package org.etcdbench.core.result.store;

import static com.google.common.base.Preconditions.checkArgument;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.derived.SavedFiles;
import org.jspecify.annotations.Nullable;

/**
 * Writes the result directory of one invocation. Files appear atomically, so concurrent readers are
 * safe. A killed process leaves either no {@code run.json} or one marked {@link Status#PARTIAL}.
 *
 * <p>Thread-safe. Writes succeed on an interrupted thread, so Ctrl-C loses no data. Every {@link
 * IOException} names the path and the reason.
 */
public final class ResultStore implements Closeable {
  /** Name of the result file; see {@code docs/reference/result-format.md}. */
  public static final String RUN_JSON = "run.json";

  /** Name of the log of per-interval latency histograms. */
  public static final String LATENCY_LOG = "latency.hlog";

  private static final String TIME_SERIES = "timeseries.csv";

  private static final String MEMBERS = "members";
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*");
  private static final Pattern ID = Pattern.compile("\\d{8}T\\d{6}Z-.+");
  private static final Pattern NOT_IN_NAMES = Pattern.compile("[^A-Za-z0-9_.-]");

  /** Leaves room for the timestamp on file systems that limit names to 143 characters. */
  private static final int MAX_PROFILE_NAME_LENGTH = 100;

  private final Path directory;
  private final Instant startedAt;
  private @Nullable HistogramLog log;
  private @Nullable SeriesLog series;
  private boolean ended;

  ResultStore(Path directory, Instant startedAt) {
    this.directory = directory;
    this.startedAt = startedAt;
  }

  /**
   * Creates the directory {@code <root>/<UTC yyyyMMdd'T'HHmmss'Z'>-<profile>}, appending {@code
   * -2}, {@code -3}, … if it already exists.
   *
   * @param resultsRoot created if missing
   * @param profileName truncated to 100 characters; any outside {@code [A-Za-z0-9_.-]} become
   *     {@code -}
   */
  public static ResultStore create(Path resultsRoot, Instant startedAt, String profileName)
      throws IOException {
    return new ResultStore(
        claim(resultsRoot, startedAt, profileName, ResultStore::createDirectory), startedAt);
  }

  /** Reserves a result's directory, and returns false if it is taken. */
  interface Claim {
    boolean take(Path directory) throws IOException;
  }

  /** Returns the first directory for such a result that is not taken. */
  static Path claim(Path resultsRoot, Instant startedAt, String profileName, Claim claim)
      throws IOException {
    checkArgument(!profileName.isEmpty(), "profileName must not be empty");
    try {
      Files.createDirectories(resultsRoot);
    } catch (IOException e) {
      throw IoErrors.describe("create", resultsRoot, e);
    }
    String name = id(startedAt, profileName);
    Path directory = resultsRoot.resolve(name);
    for (int next = 2; !claim.take(directory); next++) {
      directory = resultsRoot.resolve(name + "-" + next);
    }
    return directory;
  }

  /** Returns the result ID, without the suffix that {@link #create} may add for uniqueness. */
  public static String id(Instant startedAt, String profileName) {
    String legal = NOT_IN_NAMES.matcher(profileName).replaceAll("-");
    return STAMP.format(startedAt)
        + "-"
        + legal.substring(0, Math.min(MAX_PROFILE_NAME_LENGTH, legal.length()));
  }

  static boolean createDirectory(Path directory) throws IOException {
    try {
      Files.createDirectory(directory);
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    } catch (IOException e) {
      throw IoErrors.describe("create", directory, e);
    }
  }

  /**
   * Reads a result.
   *
   * @param path a result's directory, one of its reports, or its {@code run.json} under any name
   * @throws ResultFormatException if there is no result, or none that this version can read
   */
  public static BenchResult load(Path path) throws IOException {
    return withoutSecrets(RunJson.read(runJson(path)));
  }

  /** Redacts an imported result, which quotes the user's files. Returns any other as it is. */
  public static BenchResult withoutSecrets(BenchResult result) {
    return ImportedSecrets.hiddenIn(result);
  }

  /**
   * Does the setup that the first {@link #load} needs. It is optional: a program can call it on
   * another thread while it starts.
   */
  public static void prepareToLoad() {
    RunJson.prepare();
  }

  /** Like {@link #prepareToLoad}, for the first result that is saved. */
  public static void prepareToSave() {
    RunJson.prepareToWrite();
  }

  /**
   * Reads a result without its runs, using a fraction of the time and memory.
   *
   * @param path a result's directory, or its {@code run.json} under any name
   * @throws ResultFormatException if there is no result, none that this version can read, or one
   *     that lacks the figures over all runs
   */
  public static ResultSummary loadSummary(Path path) throws IOException {
    return RunJson.readSummary(runJson(path));
  }

  private static Path runJson(Path path) throws ResultFormatException {
    if (!Files.isDirectory(path)) {
      return SavedFiles.runJsonFor(path);
    }
    Path file = path.resolve(RUN_JSON);
    if (Files.notExists(file)) {
      boolean begun =
          ID.matcher(String.valueOf(path.getFileName())).matches()
              || Files.exists(AtomicFile.partial(path.resolve(LATENCY_LOG)));
      throw new ResultFormatException(
          path,
          begun
              ? "no result: the run ended before its first checkpoint"
              : ResultPaths.choiceIn(path)
                  .orElse("not an etcd-bench result: the directory has no " + RUN_JSON));
    }
    return file;
  }

  /**
   * Reads the time series, even while it is still being written. Passes on one entry at a time, in
   * the order of time within a run, so that a series of any length can be read.
   *
   * @param path a result's directory, or its {@code run.json} under any name
   * @throws ResultFormatException naming the line that cannot be read; the entries before it have
   *     been passed on
   */
  public static void readSeries(Path path, Consumer<SeriesEntry> action) throws IOException {
    SeriesReader.read(
        Files.isDirectory(path) ? path.resolve(TIME_SERIES) : path.resolveSibling(TIME_SERIES),
        action::accept);
  }

  private void copySeries(Path other, int repetitions) throws IOException {
    SeriesReader.read(
        other.resolve(TIME_SERIES),
        entry -> {
          if (entry.run() <= repetitions) {
            appendSeries(entry.scenario(), entry.run(), List.of(entry.point()));
          }
        });
  }

  public Path directory() {
    return directory;
  }

  /** The directory's name, which is the {@link BenchResult#id() id} of the result in it. */
  public String id() {
    return String.valueOf(directory.getFileName());
  }

  /** Returns the names of the files that the store itself will have written when finished. */
  public synchronized Set<String> ownFiles() {
    Set<String> names = new TreeSet<>(Set.of(RUN_JSON));
    if (log != null) {
      names.add(LATENCY_LOG);
    }
    if (series != null) {
      names.add(TIME_SERIES);
    }
    return names;
  }

  /**
   * Saves the partial result measured so far.
   *
   * @throws IllegalArgumentException if the result is not marked {@link Status#PARTIAL} or has
   *     another id
   * @throws IOException naming file and reason; the last checkpoint is still there
   */
  public synchronized void checkpoint(BenchResult result) throws IOException {
    if (result.status() != Status.PARTIAL) {
      throw new IllegalArgumentException("a checkpoint must be PARTIAL, got: " + result.status());
    }
    AtomicFile.write(directory.resolve(RUN_JSON), encode(result));
  }

  /**
   * Appends to {@code latency.hlog.partial} without syncing, creating it on the first call. Nothing
   * is appended on failure.
   */
  synchronized void appendIntervals(List<IntervalEntry> entries) throws IOException {
    checkOpen();
    log(startedAt).append(entries);
  }

  /** Like {@link #appendIntervals}, for one interval. See {@link IntervalEntry} for the values. */
  public synchronized void appendInterval(
      String tag, Instant start, Duration length, Latency latency) throws IOException {
    checkOpen();
    log(startedAt).append(tag, start, length, latency);
  }

  private HistogramLog log(Instant baseTime) throws IOException {
    if (log == null) {
      log = HistogramLog.create(directory.resolve(LATENCY_LOG), baseTime, "etcd-bench " + id());
    }
    return log;
  }

  /**
   * Initializes the logs with a copy of another result's first repetitions.
   *
   * @param other the source result's directory, which is not modified
   * @throws IllegalStateException if intervals were already appended
   */
  public synchronized void copyLogs(Path other, int repetitions) throws IOException {
    checkOpen();
    if (log != null) {
      throw new IllegalStateException("the log has already been started: " + directory);
    }
    Optional<StoredIntervals> intervals = StoredIntervals.find(other.resolve(LATENCY_LOG));
    if (intervals.isPresent()) {
      intervals.get().copy(repetitions, this::log);
    }
    copySeries(other, repetitions);
  }

  /**
   * Appends to {@code timeseries.csv.partial} without syncing, creating it on the first call.
   *
   * @param scenario the scenario ID
   */
  public synchronized void appendSeries(String scenario, int run, List<SeriesPoint> points)
      throws IOException {
    series().append(scenario, run, points);
  }

  /**
   * Appends the points of a run in progress. They are removed by {@link #appendSeries}, {@link
   * #discardProvisionalSeries} and {@link #finish}.
   */
  public synchronized void appendProvisionalSeries(
      String scenario, int run, List<SeriesPoint> points) throws IOException {
    series().appendProvisional(scenario, run, points);
  }

  /** Removes the points of runs in progress. */
  public synchronized void discardProvisionalSeries() throws IOException {
    if (series != null) {
      series.discardProvisional();
    }
  }

  private SeriesLog series() throws IOException {
    checkOpen();
    if (series == null) {
      series = SeriesLog.create(directory.resolve(TIME_SERIES));
    }
    return series;
  }

  /**
   * Appends the latency log and time series of another store, such as a forked run's, and moves its
   * member logs here.
   *
   * @param other the other store's directory
   */
  public synchronized void appendAll(Path other) throws IOException {
    IntervalReader.read(other.resolve(LATENCY_LOG), this::appendIntervals);
    copySeries(other, Integer.MAX_VALUE);
    Path logs = other.resolve(MEMBERS);
    if (Files.isDirectory(logs)) {
      try (Stream<Path> runs = Files.list(logs)) {
        for (Path run : runs.toList()) {
          Files.createDirectories(directory.resolve(MEMBERS));
          Files.move(run, directory.resolve(MEMBERS).resolve(run.getFileName()));
        }
      }
    }
  }

  /**
   * Writes an additional UTF-8 file, such as {@code results.csv}.
   *
   * @see #writeFile(String, byte[])
   */
  public void writeFile(String name, String content) throws IOException {
    writeFile(name, content.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Writes or replaces an additional file.
   *
   * @param name a file name of {@code [A-Za-z0-9_.-]} that the store does not reserve
   */
  public synchronized void writeFile(String name, byte[] content) throws IOException {
    checkOpen();
    checkName(name);
    if (name.equals(RUN_JSON)
        || name.equals(LATENCY_LOG)
        || name.equals(TIME_SERIES)
        || name.equals(MEMBERS)
        || name.endsWith(AtomicFile.PARTIAL_SUFFIX)) {
      throw new IllegalArgumentException(
          "the file name '" + name + "' is reserved by the result store");
    }
    AtomicFile.write(directory.resolve(name), content);
  }

  /**
   * Creates and returns {@code members/<run name>}, the directory for a failed run's logs.
   *
   * @param runName a plain file name: {@code [A-Za-z0-9_.-]}
   */
  public synchronized Path memberLogs(String runName) throws IOException {
    checkOpen();
    checkName(runName);
    Path logs = directory.resolve(MEMBERS).resolve(runName);
    try {
      return Files.createDirectories(logs);
    } catch (IOException e) {
      throw IoErrors.describe("create", logs, e);
    }
  }

  /**
   * Finalizes the logs, writes {@code run.json} last, and closes the store.
   *
   * @throws IllegalArgumentException if the result is marked {@link Status#PARTIAL} or has another
   *     id
   */
  public synchronized void finish(BenchResult result) throws IOException {
    checkArgument(result.status() != Status.PARTIAL, "a finished result must not be PARTIAL");
    byte[] json = encode(result);
    try {
      finishLog();
    } finally {
      // Save the result even if a log could not be finalized.
      AtomicFile.write(directory.resolve(RUN_JSON), json);
    }
    ended = true;
  }

  private void finishLog() throws IOException {
    HistogramLog finished = log;
    SeriesLog finishedSeries = series;
    log = null;
    series = null;
    try {
      if (finished != null) {
        finished.finish();
      }
    } finally {
      if (finishedSeries != null) {
        finishedSeries.finish();
      }
    }
  }

  private byte[] encode(BenchResult result) {
    checkOpen();
    if (!result.id().equals(id())) {
      throw new IllegalArgumentException("id must be " + id() + ", got: " + result.id());
    }
    return RunJson.write(result);
  }

  private void checkOpen() {
    if (ended) {
      throw new IllegalStateException("the store is closed: " + directory);
    }
  }

  private static void checkName(String name) {
    checkArgument(NAME.matcher(name).matches(), "name must match %s, got: '%s'", NAME, name);
  }

  /** Closes the logs and deletes the directory if empty. Does not {@link #finish} the result. */
  @Override
  public synchronized void close() throws IOException {
    ended = true;
    if (log != null) {
      log.close();
      log = null;
    }
    if (series != null) {
      series.close();
      series = null;
    }
    if (isEmpty()) {
      Files.delete(directory);
    }
  }

  private boolean isEmpty() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.findAny().isEmpty();
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
