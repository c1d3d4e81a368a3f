package org.etcdbench.core.observe.logs;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UnsupportedEncodingException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.etcdbench.core.internal.TextStream;
import org.etcdbench.core.internal.diagnosis.Fault;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.core.result.log.LogSource;
import org.jspecify.annotations.Nullable;

/** Reads the etcd entries of one input, and counts unrecognized lines. */
final class LogReader {
  private static final Pattern COLOR = Pattern.compile("\u001b\\[[0-9;]{0,20}[A-Za-z]");
  private static final Pattern JOURNAL_NOTE =
      Pattern.compile("-- (?:Logs begin|Journal begins|Boot|Reboot|No entries).*");
  private static final Pattern CAPNSLOG =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{6} (?:\\[\\S{1,80}\\] )?[CEWNID] \\| ");
  private static final Pattern SERVER_ERROR =
      Pattern.compile("[ \"](etcdserver: [a-zA-Z :,]{1,100})");
  private static final String JOURNAL_END = "end at ";

  /** Directories of callers that only the etcd server has; many programs log with zap. */
  private static final Set<String> SERVER_PACKAGES =
      Set.of(
          "etcdserver",
          "etcdmain",
          "embed",
          "mvcc",
          "wal",
          "rafthttp",
          "v3rpc",
          "traceutil",
          "etcdhttp",
          "v3compactor");

  /** The journal's names of programs that run etcd; empty outside a journal. */
  private static final Set<String> EMBEDDING_PROGRAMS = Set.of("", "k3s", "rke2");

  /** Enough for the two streams of each member. */
  private static final int MAX_PARTIAL_LINES = 18;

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
  private boolean sawCrash;
  private @Nullable LogEntry unclaimedCrash;
  private String clientError = "";
  private String firstLine = "";
  private long number;
  private long lines;
  private long unknown;
  private long cut;
  private @Nullable Long firstUnknown;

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
        number++;
        take(cleaned(line));
      }
    } catch (UnsupportedEncodingException e) {
      throw new LogException(source, String.valueOf(e.getMessage()));
    } catch (EOFException | ZipException e) {
      failure = "the gzip data is truncated or damaged after line " + number;
    }
    for (PartialLine rest : begun.values()) {
      open(rest.first().around(rest.text().toString()), false);
    }
    if (!sawEtcd || (!sawServer && !clientError.isEmpty())) {
      throw new LogException(source, failure != null ? failure : withoutEtcd());
    }
    return new LogSource(source, lines, unknown, firstUnknown, cut, failure);
  }

  private String withoutEtcd() {
    if (!clientError.isEmpty()) {
      return "is the log of an etcd client, whose first error is '"
          + LogTexts.printable(clientError)
          + "'"
          + Fault.reportedBy(clientError).map(fault -> " (" + fault.title() + ")").orElse("")
          + "; pass the logs of the members";
    }
    if (firstLine.startsWith("[{")
        || firstLine.equals("[")
        || firstLine.startsWith("{\"status\"")) {
      return "is one JSON document; export it as CSV or text, or print one entry per line with jq -c '.[]'";
    }
    return lines == 0
        ? "is empty; check the command that collected the log, and include its stderr (2>&1)"
        : "contains no etcd log lines ("
            + lines
            + " read); pass the log of an etcd member, with one entry per line";
  }

  /** Strips colors, indentation and byte order marks, and normalizes curly quotes and spaces. */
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
      firstLine = line;
    }
    Optional<CsvRows.Row> row = csv.take(line);
    if (row.isPresent()) {
      join(Envelope.of(row.get().line(), latest).orNamed(row.get().member()), true);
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
    String payload = envelope.payload();
    if (payload.isEmpty() || takeCrash(envelope)) {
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
          TextEntries.at(payload, 0, namesEtcd(envelope)).or(() -> behindUnknownPrefix(payload));
    }
    if (entry.isPresent() && fromEtcd(entry.get(), envelope)) {
      deliver(entry.get(), named);
    } else {
      unknown++;
      if (clientError.isEmpty()) {
        clientError = clientError(entry, payload);
      }
      firstUnknown = Objects.requireNonNullElse(firstUnknown, number);
    }
  }

  /** Returns whether the line belongs to the report of a crash. */
  private boolean takeCrash(Envelope envelope) throws LogException {
    String line = envelope.payload();
    Optional<LogEntry> crash = CrashLines.at(line);
    if (crash.isPresent() && isOurs(crash.get(), envelope)) {
      sawCrash = true;
      deliver(crash.get(), envelope);
      return true;
    }
    if (crash.isPresent() && envelope.program().isEmpty()) {
      // a crash that was pasted alone shows its program only in the stack
      unclaimedCrash = Objects.requireNonNullElse(unclaimedCrash, crash.get());
      sawCrash = true;
      return true;
    }
    if (!sawCrash || !CrashLines.isStack(line)) {
      return false;
    }
    if (unclaimedCrash != null && CrashLines.isServerFrame(line)) {
      deliver(unclaimedCrash, envelope);
    }
    return true;
  }

  /** The error from etcd that a client logged; empty for other lines. */
  private static String clientError(Optional<LogEntry> entry, String line) {
    if (entry.isPresent() && isClient(entry.get())) {
      return entry.get().text("error");
    }
    Matcher error = SERVER_ERROR.matcher(line);
    return line.contains("etcdserver: ") && error.find() ? error.group(1).strip() : "";
  }

  /** A journal may also have the crashes of programs that do not contain etcd. */
  private boolean isOurs(LogEntry crash, Envelope envelope) {
    return namesEtcd(envelope)
        || CrashLines.namesEtcd(crash)
        || ((sawEtcd || Fault.reportedBy(crash.message()).equals(Optional.of(Fault.DAMAGED_DATA)))
            && EMBEDDING_PROGRAMS.contains(envelope.program()));
  }

  private static boolean isClient(LogEntry entry) {
    return entry.text("logger").equals("etcd-client")
        || entry.text("caller").contains("retry_interceptor.go");
  }

  private static boolean namesEtcd(Envelope envelope) {
    return envelope.program().equals("etcd") || envelope.program().endsWith("/etcd");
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

  private boolean fromEtcd(LogEntry entry, Envelope envelope) {
    String caller = entry.text("caller");
    String logger = entry.text("logger");

    if (isClient(entry)) {
      return false;
    }
    return (sawEtcd && caller.contains(".go:"))
        || namesEtcd(envelope)
        || logger.equals("raft")
        || logger.equals(TextEntries.LOGGER)
        || caller.startsWith("flags/flag.go:")
        || SERVER_PACKAGES.contains(caller.substring(0, Math.max(0, caller.indexOf('/'))))
        || LogLine.kindOf(entry.message())
            .filter(kind -> kind != LogEvents.Kind.LEADER_LOST)
            .isPresent();
  }

  private void deliver(LogEntry entry, Envelope envelope) throws LogException {
    if (unclaimedCrash != null && !entry.equals(unclaimedCrash)) {
      // the log begins with the end of the previous process
      receiver.entry(member(envelope), unclaimedCrash);
    }
    unclaimedCrash = null;
    sawEtcd = true;
    // other programs use capnslog too
    sawServer =
        sawServer
            || !entry.fields().containsKey("package")
            || SERVER_PACKAGES.contains(entry.text("package"))
            || entry.text("package").equals("raft");
    cut += entry.cut() ? 1 : 0;
    Stamp own = entry.stamp();
    Stamp outer = envelope.stamp();
    boolean better = outer != null && (own == null || (!own.zoned() && outer.zoned()));
    receiver.entry(
        member(envelope), better ? new LogEntry(outer, entry.fields(), entry.cut()) : entry);
  }

  private String member(Envelope envelope) {
    return envelope.member().isEmpty() ? source : envelope.member();
  }
}
