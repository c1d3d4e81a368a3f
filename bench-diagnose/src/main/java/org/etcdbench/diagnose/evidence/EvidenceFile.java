package org.etcdbench.diagnose.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CharMatcher;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.diagnose.log.LogException;
import org.etcdbench.diagnose.log.LogInput;
import org.etcdbench.diagnose.log.LogSigns;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.MetricsDump;
import org.etcdbench.diagnose.status.Observation.Alarms;
import org.etcdbench.diagnose.status.Observation.LogLines;
import org.etcdbench.diagnose.status.Observation.Page;
import org.etcdbench.diagnose.status.Observation.Timeout;
import org.jspecify.annotations.Nullable;

/** Reads one file in a single pass, and hands each line to the reader of its format. */
final class EvidenceFile {

  /** head and tail print this before each of several files. */
  private static final Pattern FILE_HEADER = Pattern.compile("==> (.{1,300}) <==");

  /** A shell sets the window's title before its prompt. */
  private static final Pattern TITLE = Pattern.compile("\u001b\\][^\u0007]{0,300}\u0007");

  /** The directories of must-gather and of the kubelet, which adds the namespace and a UID. */
  private static final Pattern POD_DIRECTORY =
      Pattern.compile("(?:^|/)pods/(?:[\\w-]+?_([\\w.-]+)_[\\w-]+|([\\w.-]+))/[\\w-]+/");

  private static final CharMatcher INDENT = CharMatcher.anyOf(" \t>\0").precomputed();

  private static final int MAX_AWAITING = 20;

  private final String source;
  private final boolean named;
  private final Collected into;
  private final Set<EvidenceFormat> formats = EnumSet.noneOf(EvidenceFormat.class);
  private final JsonValues json = new JsonValues();
  private final ClientErrors errors = new ClientErrors();
  private final QuantileResults quantiles;
  private final UnreadFigures figures;
  private Transcript transcript;
  private EtcdctlOutput etcdctl;
  private FileLog log;

  /** The earlier pods and hosts of this transcript that still have errors of commands. */
  private final List<FileLog> awaiting = new ArrayList<>();

  /** The pod or host of the last command, or else the file. It names logs, dumps and disks. */
  private String place;

  /** The transcript that continues after the file that one of its commands prints. */
  private @Nullable Transcript interrupted;

  private @Nullable Prompt unfinished;
  private boolean awaitsAlarms;
  private boolean withinLog;
  private boolean hasText;
  private long number;

  private String whyNoLog = "";
  private @Nullable EvidenceException badRow;
  private @Nullable String unusable;

  /**
   * Prepares to read a file.
   *
   * @param named whether the user named it, so that it is about etcd
   */
  EvidenceFile(String source, boolean named, Collected into) {
    this.source = source;
    this.named = named;
    this.into = into;
    this.quantiles = new QuantileResults(into.queried());
    this.figures = new UnreadFigures(named);
    this.place = source;
    this.transcript = openTranscript(source);
    this.etcdctl = new EtcdctlOutput(transcript, errors);
    this.log = openLog(source);
  }

  private Transcript openTranscript(String name) {
    return new Transcript(name, into, this::dropErrors);
  }

  private void dropErrors(Predicate<CommandError> replaced) {
    log.drop(replaced);
    awaiting.forEach(earlier -> earlier.drop(replaced));
  }

  private FileLog openLog(String name) {
    // the directory of the whole bundle does not count, because it may have any name
    boolean expected = named || source.substring(source.indexOf('/') + 1).contains("etcd");
    LogInput input = into.logs().open(memberOf(name), expected);
    if (named) {
      input.includeClients();
    }
    return new FileLog(input);
  }

  Set<EvidenceFormat> formats() {
    return formats;
  }

  /** Whether no line so far was evidence. */
  boolean isWithoutEvidence() {
    return formats.isEmpty() && !transcript.hasRows() && !log.input().hasBegun();
  }

  /** Why the file is not a member's log, if it is none. */
  String whyNoLog() {
    return whyNoLog;
  }

  boolean isEmpty() {
    return !hasText;
  }

  boolean isClientLog() {
    return log.input().isClientLog();
  }

  /** The first row of etcdctl that was cut short or altered. */
  Optional<EvidenceException> badRow() {
    return Optional.ofNullable(badRow);
  }

  /** Says what looked like evidence, but has a form that cannot be read. */
  Optional<String> unusable() {
    return json.sawInvalid()
        ? Optional.of("is incomplete, or has invalid JSON")
        : Optional.ofNullable(unusable);
  }

  /** The first line with pasted figures that no reader took. */
  OptionalLong unreadFigures() {
    return figures.firstLine();
  }

  private static String memberOf(String file) {
    Matcher pod = POD_DIRECTORY.matcher(file);
    return pod.find() ? Objects.requireNonNullElse(pod.group(1), pod.group(2)) : file;
  }

  void read(String raw) throws EvidenceException, LogException {
    number++;
    int signs = Signs.in(raw);
    String plain = raw;
    if ((signs & Signs.UNUSUAL) != 0) {
      plain = TextFile.plain(TITLE.matcher(raw).replaceAll(""));
      signs = Signs.in(plain) | (plain.contains("\u276f") ? Signs.PROMPT : 0);
    }
    String line = INDENT.trimLeadingFrom(plain).strip();
    hasText |= !line.isEmpty();
    boolean queried = quantiles.read(line);
    if (queried) {
      formats.add(EvidenceFormat.METRICS);
    }
    boolean frame = false;
    boolean taken = false;
    try {
      frame = !line.isEmpty() && isFrame(line, signs);
      taken = frame || (!line.isEmpty() && isOutput(line, signs)) || queried;
    } catch (IllegalArgumentException e) {
      badRow(e);
    }
    if (!taken) {
      transcript.otherLine();
    }
    if (taken && line.startsWith("Member ")) {
      // a change of membership also ends the refusals in a log before it
      log.input().read(raw);
    }
    if (frame) {
      figures.frame(line, number);
    } else if (taken || isCommandError(raw, line, signs) || readLog(raw, line, signs)) {
      figures.evidence();
    } else {
      figures.read(line, number);
    }
  }

  private boolean isCommandError(String raw, String line, int signs)
      throws EvidenceException, LogException {
    if (transcript.hasRows() && CommandError.isTimeout(line)) {
      transcript.mark(new Timeout());
    }
    Optional<CommandError> error = CommandError.of(raw, line, signs, transcript);
    boolean retry = CommandError.isRetry(line, signs);
    boolean lasting = error.filter(CommandError::isLasting).isPresent();
    if (retry || lasting) {
      transcript.failures().other(retry);
    } else if (transcript
        .failures()
        .read(line, named || transcript.hasRows(), errors.unconnected())) {
      log.skipLastError(line);
      return true;
    }
    if (error.isPresent()) {
      if (lasting) {
        markLog(new LogLines(true, retry ? errors.target().orElse(null) : null));
      }
      log.withhold(error.get(), LogSigns.endsCommand(line));
    }
    return error.isPresent();
  }

  private void badRow(IllegalArgumentException cause) {
    if (badRow == null) {
      badRow =
          new EvidenceException(
              source + ", line " + (cause instanceof BadRowException row ? row.line() : number),
              cause.getMessage() + "; paste whole lines, as etcdctl prints them");
    }
  }

  /** Reads what stands between outputs: a command, a date or the name of a file. */
  private boolean isFrame(String line, int signs) throws EvidenceException, LogException {
    Optional<Prompt> prompt =
        unfinished != null
            ? Optional.of(unfinished.continuedBy(line))
            : (signs & Signs.PROMPT) != 0 ? Prompt.of(line) : Optional.empty();
    unfinished = prompt.filter(Prompt::continues).orElse(null);
    if (prompt.isPresent()) {
      if (unfinished == null) {
        command(prompt.get());
      }
      return true;
    }
    if (line.startsWith("==> ")) {
      Matcher header = FILE_HEADER.matcher(line);
      if (header.matches()) {
        switchTo(openTranscript(header.group(1)));
        moveTo(transcript.file(), false);
        return true;
      }
    }
    awaitsAlarms = false;
    Optional<Instant> date = DateLines.parse(line);
    if (date.isPresent()) {
      endOutput();
      transcript.date(date.get());
    }
    return date.isPresent();
  }

  private void command(Prompt prompt) throws EvidenceException, LogException {
    endOutput();
    Optional<String> printed = prompt.printedFile();
    boolean sameTranscript = printed.isEmpty() && interrupted == null;
    if (interrupted != null) {
      switchTo(interrupted);
      interrupted = null;
    }
    if (printed.isPresent()) {
      interrupted = transcript;
      switchTo(openTranscript(printed.get()));
    }
    transcript.command(prompt);
    awaitsAlarms = prompt.showsAlarms();
    moveTo(prompt.remote().orElse(transcript.file()), sameTranscript);
  }

  private void switchTo(Transcript other) throws EvidenceException, LogException {
    endTranscript();
    transcript = other;
    etcdctl = new EtcdctlOutput(transcript, errors);
  }

  private void moveTo(String other, boolean sameTranscript) throws LogException {
    if (!other.equals(place)) {
      into.metrics().endPages();
      if (sameTranscript && log.awaitsOutput() && awaiting.size() < MAX_AWAITING) {
        awaiting.add(log);
      } else {
        end(log);
      }
      place = other;
      log = openLog(other);
    }
  }

  private boolean isOutput(String line, int signs) throws EvidenceException {
    if ((signs & Signs.JSON) != 0 && line.contains("\"fio version\"")) {
      figures.diskTest();
    }
    for (JsonNode value : json.read(line, (signs & Signs.JSON) != 0)) {
      etcdctl.endTable();
      if (into.disks().read(place, value)) {
        formats.add(EvidenceFormat.FIO);
      }
      new EtcdctlJson(transcript, errors).read(value);
    }
    if (((signs & Signs.FIO) != 0 || into.disks().isWithinPercentiles())
        && into.disks().read(place, line)) {
      etcdctl.endTable();
      formats.add(EvidenceFormat.FIO);
      figures.diskTest();
      return true;
    }
    if ((signs & Signs.CLIENT_ERROR) != 0) {
      errors.read(line).ifPresent(transcript::logged);
      errors.target().ifPresent(transcript::loggedTarget);
    }
    if (line.startsWith("\"MemberID\" : ")) {
      unusable = "has the output of etcdctl -w fields; repeat the command with -w json";
    }
    boolean taken =
        etcdctl.read(line, number)
            || ((signs & Signs.TALOS) != 0 && etcdctl.readTalos(line))
            || isSample(line);
    withinLog &= !taken && (signs & Signs.JSON) == 0;
    return taken;
  }

  private boolean isSample(String line) throws EvidenceException {
    Optional<MetricsDump> dump = into.metrics().read(place, line);
    if (dump.isPresent()) {
      formats.add(EvidenceFormat.METRICS);
      Optional<String> id =
          EtcdMetric.SERVER_ID.hasKey(line) ? dump.get().memberId() : Optional.empty();
      if (id.isPresent()) {
        transcript.mark(new Page(id.get(), dump.get()));
      }
    }
    return dump.isPresent();
  }

  /** Returns whether the line is an entry of etcd's log. */
  private boolean readLog(String raw, String line, int signs)
      throws EvidenceException, LogException {
    boolean hasSign = (signs & Signs.LOG) != 0;
    // Grafana and Loki's API export all entries as one line
    boolean document = line.startsWith("[{\"") || line.startsWith("{\"status\":\"success\"");
    if (document && (!hasSign || (signs & Signs.JSON) != 0)) {
      log.input().skip(line);
      return false;
    }
    boolean own;
    try {
      for (String error : hasSign ? transcript.failures().leaveToLog() : List.<String>of()) {
        log.input().read(error);
      }
      own = log.read(raw, line, signs);
    } catch (LogException e) {
      if (!document) {
        throw e;
      }
      unusable = e.problem();
      return false;
    }
    if (own) {
      markLog(new LogLines(false, null));
    }
    return own;
  }

  private void markLog(LogLines lines) throws EvidenceException {
    if (!withinLog) {
      withinLog = true;
      transcript.mark(lines);
    }
  }

  /** {@code alarm list} prints nothing if there is no alarm. */
  private void endOutput() throws EvidenceException {
    try {
      etcdctl.endTable();
    } catch (IllegalArgumentException e) {
      badRow(e);
    }
    json.end();
    errors.clear();
    if (awaitsAlarms) {
      transcript.add(new Alarms(List.of()));
    }
    awaitsAlarms = false;
    withinLog = false;
  }

  private void endTranscript() throws EvidenceException, LogException {
    endOutput();
    transcript.endOutput();
    if (transcript.hasRows() || transcript.failures().hasFailure()) {
      formats.add(EvidenceFormat.ETCDCTL);
    }
    for (FileLog earlier : awaiting) {
      end(earlier);
    }
    awaiting.clear();
  }

  private void end(FileLog ended) throws LogException {
    ended.end().ifPresentOrElse(reason -> whyNoLog = reason, () -> formats.add(EvidenceFormat.LOG));
  }

  /** Ends the file. */
  void end() throws EvidenceException, LogException {
    endTranscript();
    into.metrics().endPages();
    end(log);
  }
}
