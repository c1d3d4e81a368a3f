package org.etcdbench.core.result.store;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.ComparedRuns;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.LatencySummary;
import org.etcdbench.core.result.MemberCosts;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * Loads many result summaries quickly, using a cache file beside each {@code run.json}. A missing,
 * damaged or stale cache is rebuilt if the directory is writable. Cached verdicts omit notes.
 * Values common to several results are parsed once and shared. Thread-safe.
 */
public final class Summaries {
  public static final String FILE = "summary.cache";

  /** The cache format version. Increment it when a summary gains a field. */
  private static final int VERSION = 12;

  private static final int LATENCY_BYTES = 7 * Long.BYTES;

  /** A map key for JSON bytes. CRC32 is faster than ByteBuffer's bytewise hash code. */
  private record Text(int checksum, ByteBuffer bytes) {
    static Text of(ByteBuffer bytes) {
      CRC32 crc = new CRC32();
      crc.update(bytes.duplicate());
      return new Text((int) crc.getValue(), bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Text text && bytes.equals(text.bytes);
    }

    @Override
    public int hashCode() {
      return checksum;
    }
  }

  private final Map<Text, Object> parsed = new ConcurrentHashMap<>();

  /** Interns quantiles, because the same bucket values recur across thousands of results. */
  private final Map<Long, Long> quantilesNs = new ConcurrentHashMap<>();

  private final boolean allTimes;

  /** Creates a loader for response times, service times and start delays. */
  public Summaries() {
    this(true);
  }

  private Summaries(boolean allTimes) {
    this.allTimes = allTimes;
  }

  /** Creates a loader for response times only, which needs less time and memory. */
  public static Summaries ofResponseTimes() {
    return new Summaries(false);
  }

  /** Like {@link ResultStore#prepareToLoad}, for the first summary. */
  public static void prepare() {
    var unused = RunJson.MAPPER.readerFor(ResultSummary.class);
  }

  /**
   * Loads the summary of the result in a directory.
   *
   * @throws ResultFormatException as {@link ResultStore#loadSummary} does
   */
  public ResultSummary load(Path directory) throws IOException {
    Optional<ResultSummary> cached = cached(directory);
    if (cached.isPresent()) {
      return cached.get();
    }
    Optional<ResultSummary> side =
        RunFigures.ofSide(directory.resolve(ResultStore.RUN_JSON), allTimes);
    ResultSummary summary = side.isPresent() ? side.get() : withoutRuns(directory);
    if (summary.status() == Status.PARTIAL) {
      return summary;
    }
    if (side.isEmpty()) {
      summary = summary.isSide() ? fromRuns(directory) : withCosts(directory, summary);
    }
    byte[] content = encode(summary, allTimes || side.isEmpty());
    writeCache(directory, content);
    return decode(ByteBuffer.wrap(content)).orElseThrow();
  }

  private static ResultSummary withoutRuns(Path directory) throws IOException {
    Optional<ResultSummary> skimmed =
        FastRunJsonReader.skimSummary(directory.resolve(ResultStore.RUN_JSON));
    return skimmed.isPresent() ? skimmed.get() : ResultStore.loadSummary(directory);
  }

  /** A whole result needs much memory, so only one is loaded at a time. */
  private static synchronized ResultSummary fromRuns(Path directory) throws IOException {
    return ResultSummary.of(ResultStore.load(directory));
  }

  /** Derives members' costs from the runs if {@code run.json} does not state them. */
  private static ResultSummary withCosts(Path directory, ResultSummary summary) {
    if (summary.environment().existingCluster()
        || summary.kind().hasTrials()
        || summary.scenarios().stream().anyMatch(row -> row.recordedCosts().isPresent())) {
      return summary;
    }
    try {
      ResultSummary derived = fromRuns(directory);
      return derived.scenarios().stream().anyMatch(row -> row.recordedCosts().isPresent())
          ? derived
          : summary;
    } catch (IOException e) {
      // The other figures do not need the runs.
      return summary;
    }
  }

  private Optional<ResultSummary> cached(Path directory) {
    try {
      ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(directory.resolve(FILE)));
      return in.remaining() > Long.BYTES && in.getLong() == cacheChecksum(directory, in.slice())
          ? decode(in)
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static void writeCache(Path directory, byte[] content) {
    try {
      // No sync is needed, because the checksum detects a partial write.
      Files.write(
          directory.resolve(FILE),
          ByteBuffer.allocate(Long.BYTES + content.length)
              .putLong(cacheChecksum(directory, ByteBuffer.wrap(content)))
              .put(content)
              .array(),
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          LinkOption.NOFOLLOW_LINKS);
    } catch (IOException e) {
      // The cache is optional, and the directory may be read-only.
    }
  }

  /** Checksums the cache content with the size and modification time of {@code run.json}. */
  private static long cacheChecksum(Path directory, ByteBuffer content) throws IOException {
    BasicFileAttributes source =
        Files.readAttributes(directory.resolve(ResultStore.RUN_JSON), BasicFileAttributes.class);
    CRC32 crc = new CRC32();
    crc.update(
        ByteBuffer.allocate(3 * Long.BYTES)
            .putLong(VERSION)
            .putLong(source.size())
            .putLong(source.lastModifiedTime().toMillis())
            .flip());
    crc.update(content);
    return crc.getValue();
  }

  private static byte[] encode(ResultSummary summary, boolean withService) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeBoolean(withService);
    put(out, summary.id().getBytes(StandardCharsets.UTF_8));
    putJson(out, summary.status());
    putInstant(out, summary.startedAt());
    putInstant(out, summary.endedAt());
    putJson(out, summary.profile());
    putJson(out, summary.environment());
    out.writeInt(summary.memberIds().size());
    for (String id : summary.memberIds()) {
      putJson(out, id);
    }
    out.writeInt(summary.scenarios().size());
    for (ScenarioSummary row : summary.scenarios()) {
      putJson(out, row.scenario());
      putJson(
          out,
          new Verdict(
              row.verdict().findings().stream().filter(Finding::invalidates).toList(),
              row.verdict().withheld()));
      putFigures(out, row);
    }
    putJson(out, summary.searches());
    DisturbResult disturbance = summary.disturbance();
    out.writeBoolean(disturbance != null);
    if (disturbance != null) {
      putJson(out, disturbance);
    }
    putRuns(out, summary.comparedRuns());
    return bytes.toByteArray();
  }

  private static void putFigures(DataOutputStream out, ScenarioSummary row) throws IOException {
    out.writeDouble(row.successesPerSec());
    out.writeLong(row.requests());
    out.writeLong(row.errors());
    putLatency(out, row.latency());
    putLatency(out, row.service());
    putLatency(out, row.startDelay());
    putCosts(out, row.memberCosts());
  }

  private static void putRuns(DataOutputStream out, @Nullable ComparedRuns compared)
      throws IOException {
    out.writeBoolean(compared != null);
    if (compared != null) {
      for (List<ScenarioSummary> runs : compared.byTest()) {
        out.writeInt(runs.size());
        for (ScenarioSummary run : runs) {
          putFigures(out, run);
        }
      }
    }
  }

  private static void putInstant(DataOutputStream out, Instant time) throws IOException {
    out.writeLong(time.getEpochSecond());
    out.writeInt(time.getNano());
  }

  /** Empty if the cache lacks the service times that this loader needs. */
  private Optional<ResultSummary> decode(ByteBuffer in) throws IOException {
    if (in.get() == 0 && allTimes) {
      return Optional.empty();
    }
    String id = StandardCharsets.UTF_8.decode(next(in)).toString();
    Status status = json(in, Status.class);
    Instant startedAt = instant(in);
    Instant endedAt = instant(in);
    ProfileSource profile = json(in, ProfileSource.class);
    Environment environment = json(in, Environment.class);
    List<String> memberIds = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      memberIds.add(json(in, String.class));
    }
    List<ScenarioSummary> rows = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      rows.add(figures(in, json(in, Scenario.class), json(in, Verdict.class)));
    }
    return Optional.of(
        new ResultSummary(
            id,
            status,
            startedAt,
            endedAt,
            profile,
            environment,
            memberIds,
            rows,
            List.of(json(in, CapacityResult[].class)),
            in.get() == 0 ? null : json(in, DisturbResult.class),
            in.get() == 0 ? null : runs(in, rows)));
  }

  private ComparedRuns runs(ByteBuffer in, List<ScenarioSummary> rows) {
    List<List<ScenarioSummary>> byTest = new ArrayList<>();
    for (ScenarioSummary row : rows) {
      List<ScenarioSummary> runs = new ArrayList<>();
      for (int left = in.getInt(); left > 0; left--) {
        runs.add(figures(in, row.scenario(), row.verdict()));
      }
      byTest.add(runs);
    }
    return new ComparedRuns(byTest);
  }

  private ScenarioSummary figures(ByteBuffer in, Scenario scenario, Verdict verdict) {
    double perSec = in.getDouble();
    return new ScenarioSummary(
        scenario,
        Double.isNaN(perSec) ? null : perSec,
        in.getLong(),
        in.getLong(),
        Objects.requireNonNull(latency(in, true)),
        latency(in, allTimes),
        latency(in, allTimes),
        verdict,
        in.get() == 0 ? null : MemberCosts.from(name -> in.getDouble()));
  }

  private static Instant instant(ByteBuffer in) {
    return Instant.ofEpochSecond(in.getLong(), in.getInt());
  }

  private static void putLatency(DataOutputStream out, @Nullable LatencySummary of)
      throws IOException {
    out.writeBoolean(of != null);
    if (of != null) {
      for (Long value :
          Arrays.asList(
              of.count(),
              of.sumNs(),
              of.maxNs(),
              of.p50Ns(),
              of.p90Ns(),
              of.p99Ns(),
              of.p999Ns())) {
        out.writeLong(Objects.requireNonNullElse(value, 0L));
      }
    }
  }

  private static void putCosts(DataOutputStream out, @Nullable MemberCosts costs)
      throws IOException {
    out.writeBoolean(costs != null);
    if (costs != null) {
      for (double figure : costs.figures().values()) {
        out.writeDouble(figure);
      }
    }
  }

  private Long quantileNs(ByteBuffer in) {
    return quantilesNs.computeIfAbsent(in.getLong(), first -> first);
  }

  private @Nullable LatencySummary latency(ByteBuffer in, boolean wanted) {
    if (in.get() == 0) {
      return null;
    }
    if (!wanted) {
      in.position(in.position() + LATENCY_BYTES);
      return null;
    }
    LatencySummary read =
        new LatencySummary(
            in.getLong(),
            in.getLong(),
            in.getLong(),
            quantileNs(in),
            quantileNs(in),
            quantileNs(in),
            quantileNs(in));
    return read.count() > 0 ? read : new LatencySummary(0, 0, 0, null, null, null, null);
  }

  private static void putJson(DataOutputStream out, Object value) throws IOException {
    put(out, RunJson.MAPPER.writeValueAsBytes(value));
  }

  private <T> T json(ByteBuffer in, Class<T> type) throws IOException {
    ByteBuffer text = next(in);
    Object value = parsed.get(Text.of(text));
    if (value == null) {
      byte[] own = new byte[text.remaining()];
      text.get(own);
      value = RunJson.MAPPER.readValue(own, type);
      parsed.put(Text.of(ByteBuffer.wrap(own)), value);
    }
    return type.cast(value);
  }

  private static void put(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static ByteBuffer next(ByteBuffer in) {
    int length = in.getInt();
    in.position(in.position() + length);
    return in.slice(in.position() - length, length);
  }
}
