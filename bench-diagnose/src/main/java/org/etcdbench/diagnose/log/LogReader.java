package org.etcdbench.diagnose.log;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.etcdbench.core.observe.log.JsonFields;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.core.observe.log.Stamp;
import org.etcdbench.core.text.NoTextException;
import org.etcdbench.core.text.TextStream;
import org.etcdbench.core.util.BoundedLines;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.log.result.LogSource;
import org.jspecify.annotations.Nullable;

/** Reads the etcd entries of one input, and counts unrecognized lines. */
final class LogReader {
  private static final Pattern COLOR = Pattern.compile("\u001b\\[[0-9;]{0,20}[A-Za-z]");
  private static final Pattern JOURNAL_NOTE =
      Pattern.compile("-- (?:Logs begin|Journal begins|Boot|Reboot|No entries).*");
  private static final Pattern CAPNSLOG =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{6} (?:\\[\\S{1,80}\\] )?[CEWNID] \\| ");
  private static final String JOURNAL_END = "end at ";

  /** Enough for the two streams of each member. */
  private static final int MAX_PARTIAL_LINES = 18;

  private static final int MAX_UNCLAIMED_CRASHES = 100;

  /** The stack of the goroutine that crashed comes first. */
  private static final int MAX_STACK_LINES = 500;

  /** How far into a line an unknown prefix may reach. */
  private static final int MAX_PREFIX_CHARS = 400;

  /** Receives the parsed entries. */
  interface Receiver {
    /** Receives an entry, with the wrapper's timestamp if its own is missing or lacks a zone. */
    void entry(String member, LogEntry entry) throws LogException;
  }

  private final String source;
  private final Receiver receiver;
  private final Map<List<String>, PartialLine> begun = new LinkedHashMap<>();
  private final CsvRows csv = new CsvRows();
  private LocalDate latest;
  private boolean sawEtcd;
  private boolean sawServer;
  private boolean proven;
  private boolean sawCrash;
  private long crashLine;
  private long delivered;

  /** Whether the journal names a program that embeds etcd as the writer of a line about it. */
  private boolean sawEmbedding;

  /** Whether another program's line is evidence even without a line of the server. */
  private boolean sawReport;

  /** The programs that logged each member's lines. An input may also have other containers. */
  private final SetMultimap<String, String> programs = HashMultimap.create();

  /** A crash of an unknown program, until its stack or the next lines show that it was etcd. */
  private final Map<Writer, LogEntry> unclaimedCrashes = new HashMap<>();

  private String clientError = "";
  private long number;
  private long lines;
  private long unknown;
  private long cut;
  private @Nullable Long firstUnknown;

  private record Writer(String member, String program) {}

  /** The parts of a line that a container runtime split. */
  private record PartialLine(Envelope first, StringBuilder text) {}

  /** Creates a reader that places timestamps without a year in the year up to {@code latest}. */
  LogReader(String source, LocalDate latest, Receiver receiver) {
    this.source = source;
    this.latest = latest;
    this.receiver = receiver;
  }

  LogSource read(InputStream in) throws IOException, LogException {
    String failure = null;
    try {
      BoundedLines text = new BoundedLines(TextStream.open(in));
      for (String line = text.next(); line != null; line = text.next()) {
        read(line);
      }
    } catch (NoTextException e) {
      throw new LogException(source, String.valueOf(e.getMessage()));
    } catch (EOFException | ZipException e) {
      failure = "the gzip data is truncated or damaged after line " + number;
    }
    end();
    if (!isServerLog() && !reportsOnServer()) {
      throw new LogException(source, failure != null ? failure : withoutEtcd());
    }
    return summary(failure);
  }

  /** Reads a line, and returns whether it is etcd's. */
  boolean read(String line) throws LogException {
    long before = delivered;
    number++;
    take(cleaned(line));
    return delivered > before;
  }

  /** Counts a line that is known not to be etcd's. */
  void skip(String line) {
    number++;
    if (!line.isBlank()) {
      lines++;
      countUnknown();
    }
  }

  /** Whether the next line may be etcd's only because of those before it. */
  boolean isWithinLog() {
    return sawServer || !begun.isEmpty() || (sawCrash && number - crashLine < MAX_STACK_LINES);
  }

  /** Reads what is left of split lines, after the last line. */
  void end() throws LogException {
    take(csv.end());
    for (PartialLine rest : begun.values()) {
      open(rest.first().around(rest.text().toString()), false);
    }
  }

  /** Whether the lines may be those of a server. */
  boolean isServerLog() {
    return sawEtcd && !isClientLog();
  }

  /** Whether another program's lines show the state of a server. */
  boolean reportsOnServer() {
    return sawEmbedding || sawReport;
  }

  /** Whether the lines have errors that a client received, and none of a server. */
  boolean isClientLog() {
    return !sawServer && !clientError.isEmpty();
  }

  /** Whether no other program can have written them, not even by a crash of its own bbolt. */
  boolean provesServer() {
    return proven || sawEmbedding;
  }

  LogSource summary(@Nullable String failure) {
    return new LogSource(source, lines, unknown, firstUnknown, cut, failure);
  }

  /** Says why the input is not a server's log. */
  String withoutEtcd() {
    if (!clientError.isEmpty()) {
      return "is the log of an etcd client, whose first error is '"
          + LogQuotes.printable(LogQuotes.shareable(clientError))
          + "'"
          + Fault.reportedBy(clientError).map(fault -> " (" + fault.title() + ")").orElse("")
          + "; pass the logs of the members";
    }
    return lines == 0
        ? "is empty; check the command that collected the log, and include its stderr (2>&1)"
        : "contains no etcd log lines ("
            + lines
            + " read); pass the log of an etcd member, with one entry per line";
  }

  /**
   * Strips colors, indentation and the byte order marks of concatenated files, and normalizes curly
   * quotes and spaces.
   */
  private static String cleaned(String line) {
    String plain = line.indexOf('\u001b') < 0 ? line : COLOR.matcher(line).replaceAll("");
    if (plain.contains("{\u201c")) {
      plain = plain.replace('\u201c', '"').replace('\u201d', '"');
    }
    plain = plain.replace('\u00a0', ' ');
    int from = 0;
    while (from < plain.length()
        && (plain.charAt(from) <= ' '
            || plain.charAt(from) == '\ufeff'
            || plain.charAt(from) == '>')) {
      from++;
    }
    return plain.substring(from);
  }

  private void take(String line) throws LogException {
    if (line.isEmpty()) {
      return;
    }
    if (line.startsWith("--") && JOURNAL_NOTE.matcher(line).matches()) {
      int end = line.indexOf(JOURNAL_END);
      if (end >= 0) {
        Stamp.at(line, line.indexOf(' ', end + JOURNAL_END.length()) + 1)
            .ifPresent(stamp -> latest = LocalDate.ofInstant(stamp.at(), ZoneOffset.UTC));
      }
      return;
    }
    lines++;
    if (lines == 1) {
      refuseDocument(line);
    }
    take(csv.take(line));
  }

  private void take(List<CsvRows.Row> rows) throws LogException {
    for (CsvRows.Row row : rows) {
      join(Envelope.of(row.line(), latest).orNamed(row.member()), true);
    }
  }

  /**
   * Grafana and Loki's API export all entries as one line, of which only the first would be read.
   */
  private void refuseDocument(String firstLine) throws LogException {
    boolean array = firstLine.startsWith("[{\"");
    if (array || firstLine.startsWith("{\"status\":\"success\"")) {
      throw new LogException(
          source,
          "is one JSON document; pass one entry per line, as printed by "
              + (array
                  ? "jq -c '.[]'"
                  : "jq -c '.data.result[] | {labels: .stream, line: .values[][1]}'"));
    }
  }

  private void join(Envelope part, boolean outermost) throws LogException {
    if (!part.partial() && begun.isEmpty()) {
      open(part, outermost);
      return;
    }
    List<String> stream = List.of(part.member(), part.stream());
    PartialLine whole =
        Objects.requireNonNullElseGet(
            begun.remove(stream), () -> new PartialLine(part, new StringBuilder()));
    int room = BoundedLines.MAX_CHARS - whole.text().length();
    whole.text().append(part.payload(), 0, Math.min(room, part.payload().length()));
    if (part.partial() && begun.size() < MAX_PARTIAL_LINES) {
      begun.put(stream, whole);
    } else {
      open(whole.first().around(whole.text().toString()), outermost);
    }
  }

  private void open(Envelope envelope, boolean outermost) throws LogException {
    String payload = envelope.payload().stripTrailing();
    if (payload.isEmpty() || takeCrash(payload, envelope)) {
      return;
    }
    Optional<LogEntry> entry;
    Envelope named = envelope;
    if (payload.startsWith("{")) {
      JsonFields json = JsonFields.at(payload, 0);
      entry = LogEntry.of(json);
      // collectors may merge their labels into etcd's fields
      named = envelope.orNamed(Envelope.member(json.fields()));
      Optional<Envelope> inner =
          entry.isEmpty() && outermost ? Envelope.inside(json.fields()) : Optional.empty();
      if (inner.isPresent()) {
        join(inner.get().orNamed(envelope.member()), false);
        return;
      }
    } else {
      entry =
          TextEntries.at(payload, 0, Origins.namesEtcd(envelope))
              .or(() -> behindUnknownPrefix(payload));
    }
    if (!sawServer && clientError.isEmpty()) {
      clientError = Origins.clientError(entry, payload);
    }
    boolean afterEtcdLines = programs.containsEntry(member(named), named.program());
    if (entry.isPresent() && Origins.isEtcd(entry.get(), envelope, afterEtcdLines)) {
      proven = proven || Origins.provesServer(entry.get());
      deliver(entry.get(), named);
    } else {
      countUnknown();
      takeForeign(payload, entry, named);
    }
  }

  private void takeForeign(String line, Optional<LogEntry> parsed, Envelope envelope)
      throws LogException {
    LogEntry entry = ForeignLines.of(line, parsed).orElse(null);
    if (entry == null) {
      return;
    }
    if (!ForeignLines.isReady(entry)) {
      sawEmbedding |= Origins.embedsEtcd(envelope);
      sawReport |=
          ForeignLines.standsAlone(entry)
              || (envelope.program().isEmpty() && ForeignLines.isLogrus(line));
    }
    // only the place of a fault matters among the outputs of a transcript
    delivered += (provesServer() || sawReport) && ForeignLines.symptom(entry).isPresent() ? 1 : 0;
    receiver.entry(member(envelope), timed(entry, envelope));
  }

  private void countUnknown() {
    unknown++;
    firstUnknown = firstUnknown == null ? Long.valueOf(number) : firstUnknown;
  }

  /** Returns whether the line belongs to the report of a crash. */
  private boolean takeCrash(String line, Envelope envelope) throws LogException {
    Optional<LogEntry> crash = CrashLines.at(line);
    crashLine = crash.isPresent() ? number : crashLine;
    if (crash.isPresent()
        && Origins.isEtcdCrash(crash.get(), envelope, programs.get(member(envelope)))) {
      proven |= Origins.namesEtcd(envelope) || CrashLines.namesEtcd(crash.get());
      sawCrash = true;
      deliver(crash.get(), envelope);
      return true;
    }
    if (crash.isPresent() && unclaimedCrashes.size() < MAX_UNCLAIMED_CRASHES) {
      unclaimedCrashes.putIfAbsent(writer(envelope), crash.get());
      sawCrash = true;
      return envelope.program().isEmpty();
    }
    if (sawCrash && CrashLines.isUsage(line)) {
      proven = true;
      claimCrash(envelope);
      return true;
    }
    if (!sawCrash || !CrashLines.isStack(line)) {
      return false;
    }
    // containerd and other programs in a journal use bbolt too
    if (envelope.program().isEmpty()
        ? CrashLines.isServerFrame(line)
        : CrashLines.isOwnFrame(line)) {
      proven = proven || CrashLines.isOwnFrame(line);
      claimCrash(envelope);
    }
    return true;
  }

  private void claimCrash(Envelope envelope) throws LogException {
    LogEntry crash = unclaimedCrashes.remove(writer(envelope));
    if (crash != null) {
      sawEtcd = true;
      sawServer = true;
      receiver.entry(member(envelope), crash);
    }
  }

  /** Tools such as grep and stern add prefixes of their own. */
  private static Optional<LogEntry> behindUnknownPrefix(String line) {
    int json = line.indexOf("{\"level\":");
    if (json >= 0 && json <= MAX_PREFIX_CHARS) {
      return LogEntry.of(JsonFields.at(line, json));
    }
    Matcher text = CAPNSLOG.matcher(line).region(0, Math.min(line.length(), MAX_PREFIX_CHARS));
    return line.contains(" | ") && text.find()
        ? TextEntries.at(line, text.start(), false)
        : Optional.empty();
  }

  private void deliver(LogEntry entry, Envelope envelope) throws LogException {
    // a log may begin with the end of the previous process
    if (programs.put(member(envelope), envelope.program())) {
      claimCrash(envelope);
    }
    sawEtcd = true;
    sawServer = sawServer || Origins.provesServer(entry);
    delivered++;
    cut += entry.cut() ? 1 : 0;
    receiver.entry(member(envelope), timed(entry, envelope));
  }

  private static LogEntry timed(LogEntry entry, Envelope envelope) {
    Stamp own = entry.stamp();
    Stamp outer = envelope.stamp();
    return outer != null && (own == null || (!own.zoned() && outer.zoned()))
        ? entry.at(outer)
        : entry;
  }

  private Writer writer(Envelope envelope) {
    return new Writer(member(envelope), envelope.program());
  }

  private String member(Envelope envelope) {
    return envelope.member().isEmpty() ? source : envelope.member();
  }
}
