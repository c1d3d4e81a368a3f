package org.etcdbench.diagnose.log;

import java.time.LocalDate;
import java.time.Year;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.JsonFields;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.Stamp;
import org.jspecify.annotations.Nullable;

/**
 * A log line unwrapped from journalctl, syslog, kubectl, container runtime or Docker output.
 *
 * @param member the pod, host or container in the wrapper; may be empty
 * @param program the journal's program name; empty for other wrappers
 * @param stream distinguishes stdout from stderr, for wrappers that split long lines
 * @param partial whether the line continues in the stream's next line
 */
record Envelope(
    String payload,
    String member,
    String program,
    @Nullable Stamp stamp,
    String stream,
    boolean partial) {
  private static final Pattern POD =
      Pattern.compile("\\[pod/([^/\\]\\s]{1,253})/[^\\]\\s]{1,253}\\] ");

  /** Docker Compose names the container, and goreman the time and the process. */
  private static final Pattern COMPOSE =
      Pattern.compile("(?:\\d\\d:\\d\\d:\\d\\d {1,100})?([\\w.-]{2,100}) {1,100}\\| ");

  private static final String ENTRY =
      "(?=\\{\"|\\d{4}-\\d\\d-\\d\\d |raft\\d{4}/|" + CrashLines.GO_CRASH + ")";

  /** talosctl starts each line with the node. */
  private static final Pattern NODE = Pattern.compile("([\\w.:-]{1,253}): " + ENTRY);

  /** stern starts each line with the namespace if there are several, the pod and the container. */
  private static final Pattern STERN =
      Pattern.compile("(?:[a-z][a-z\\d-]{0,62} )??([a-z][a-z\\d.-]{0,252}) etcd " + ENTRY);

  /** logcli prints the labels that differ between streams. */
  private static final Pattern LABELS =
      Pattern.compile("\\{(?:\\w{1,80}=\"[^\"]{0,500}\"(?:, )?){0,50}\\}\\s+");

  /** The labels that can name a member, in order of preference. */
  private static final List<String> MEMBER_LABELS =
      List.of("pod", "pod_name", "instance", "node_name", "hostname", "host", "node");

  private static final Pattern K0S = Pattern.compile("time=\"[^\"]{1,40}\" level=\\w{1,9} msg=\"");
  private static final Pattern CRI = Pattern.compile("(stdout|stderr) ([PF])(?: |$)");

  /** Any time format, then the host, and the program with its process ID. */
  private static final Pattern JOURNAL =
      Pattern.compile(
          "(?:[^\\s{\"|]{1,40}+ {1,8}+){0,5}?([\\w.-]{1,253}+) ([\\w./@-]{1,60}+)\\[\\d{1,9}\\]: ");

  private static final Pattern SYSLOG =
      Pattern.compile(
          "(?:[A-Z][a-z]{2} [ \\d]?\\d [\\d:]{8} )?([\\w.-]{1,253}+) (etcd|k3s|rke2|kernel|systemd): ");
  private static final Pattern WITHOUT_YEAR =
      Pattern.compile("(\\S{1,12}) +(\\d\\d?) (\\d\\d:\\d\\d:\\d\\d[.\\d]{0,10}) ");
  private static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");

  /** Docker splits at 16 KiB, which is at least this many characters. */
  private static final int DOCKER_PART_CHARS = 4096;

  /**
   * Removes the prefixes of a line.
   *
   * @param latest a day on or after that of the line, for times without a year
   */
  static Envelope of(String line, LocalDate latest) {
    Envelope outer = outer(line, latest);
    String payload = outer.payload();
    if (payload.startsWith("{\"")) {
      return outer;
    }
    Matcher labels = LABELS.matcher(payload);
    if (labels.lookingAt()) {
      String member = member(name -> label(labels.group(), name));
      return new Envelope(payload.substring(labels.end()), member, "", outer.stamp(), "", false);
    }
    Matcher k0s = K0S.matcher(payload);
    int end = k0s.lookingAt() ? payload.lastIndexOf("\" component=etcd") : -1;
    if (end > 0 && end >= k0s.end()) {
      String inner = JsonFields.unescaped(payload.substring(k0s.end(), end));
      return new Envelope(inner, outer.member(), "etcd", outer.stamp(), "", false);
    }
    return outer;
  }

  private static String label(String labels, String name) {
    int at = Math.max(labels.indexOf("{" + name + "=\""), labels.indexOf(" " + name + "=\""));
    int from = at + name.length() + "{=\"".length();
    return at < 0 ? "" : labels.substring(from, Math.max(from, labels.indexOf('"', from)));
  }

  /** Picks the member from labels or columns, which are given by their names. */
  static String member(UnaryOperator<String> labels) {
    return MEMBER_LABELS.stream()
        .map(labels)
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** The member that the labels of Loki or Fluent Bit name. */
  static String member(Map<String, String> json) {
    String labels =
        json.getOrDefault(
            "labels", json.getOrDefault("kubernetes", json.getOrDefault("fields", "")));
    Map<String, String> fields = labels.isEmpty() ? Map.of() : JsonFields.at(labels, 0).fields();
    return fields.isEmpty() ? "" : member(name -> fields.getOrDefault(name, ""));
  }

  private static Envelope outer(String line, LocalDate latest) {
    if (line.startsWith("{")) {
      return new Envelope(line, "", "", null, "", false);
    }
    Matcher named = (line.startsWith("[") ? POD : COMPOSE).matcher(line);
    boolean hasName =
        named.lookingAt()
            || named.usePattern(NODE).lookingAt()
            || named.usePattern(STERN).lookingAt();
    String member = hasName ? named.group(1) : "";
    int at = hasName ? named.end() : 0;
    // etcd's own timestamps have a space instead of the T, or are followed by a tab.
    Stamp stamp =
        line.startsWith("T", at + "2025-02-04".length())
            ? Stamp.at(line, at).filter(found -> line.startsWith(" ", found.end())).orElse(null)
            : null;
    int after = stamp == null ? at : stamp.end() + 1;
    Matcher cri = CRI.matcher(line).region(after, line.length());
    if (stamp != null && cri.lookingAt()) {
      return new Envelope(
          line.substring(cri.end()), member, "", stamp, cri.group(1), cri.group(2).equals("P"));
    }
    Matcher journal = JOURNAL.matcher(line).region(after, line.length());
    if (journal.lookingAt()
        || journal.usePattern(SYSLOG).region(after, line.length()).lookingAt()) {
      Stamp time =
          stamp != null ? stamp : journalTime(line.substring(after, journal.start(1)), latest);
      return new Envelope(
          line.substring(journal.end()), journal.group(1), journal.group(2), time, "", false);
    }
    return new Envelope(line.substring(after), member, "", stamp, "", false);
  }

  /** The line inside the JSON of Docker, Loki, Fluent Bit or journalctl; empty for others. */
  static Optional<Envelope> inside(Map<String, String> json) {
    String log = json.getOrDefault("log", json.get("line"));
    if (log != null) {
      return Optional.of(
          new Envelope(
              log.endsWith("\n") ? log.stripTrailing() : log,
              member(json),
              "",
              Stamp.at(json.getOrDefault("time", ""), 0).orElse(null),
              "docker " + json.getOrDefault("stream", ""),
              json.containsKey("log") && !log.endsWith("\n") && log.length() >= DOCKER_PART_CHARS));
    }
    return Optional.ofNullable(json.get("MESSAGE"))
        .map(
            message ->
                new Envelope(
                    message,
                    json.getOrDefault("_HOSTNAME", ""),
                    json.getOrDefault("SYSLOG_IDENTIFIER", ""),
                    Stamp.ofEpoch(json.getOrDefault("__REALTIME_TIMESTAMP", ""), 1_000_000)
                        .orElse(null),
                    "",
                    false));
  }

  /** The formats short, short-precise, short-full and short-unix of journalctl. */
  private static @Nullable Stamp journalTime(String text, LocalDate latest) {
    Matcher found = WITHOUT_YEAR.matcher(text);
    if (!found.matches()) {
      return Stamp.at(text, text.indexOf(' ') + 1)
          .or(() -> Stamp.ofEpoch(text.strip(), 1))
          .orElse(null);
    }
    // Chinese and Japanese locales write the month as a number
    Long numbered = LogEntry.numberAt(found.group(1), 0);
    int month =
        numbered != null
            ? numbered.intValue()
            : MONTHS.indexOf(found.group(1).toLowerCase(Locale.ROOT)) + 1;
    int day = Integer.parseInt(found.group(2));
    boolean lastYear =
        month > latest.getMonthValue()
            || (month == latest.getMonthValue() && day > latest.getDayOfMonth());
    int year = latest.getYear() - (lastYear ? 1 : 0);
    while (month == 2 && day == 29 && !Year.isLeap(year)) {
      year--;
    }
    return Stamp.at(
            year
                + (month < 10 ? "-0" : "-")
                + month
                + (day < 10 ? "-0" : "-")
                + day
                + " "
                + found.group(3),
            0)
        .map(Stamp::withGuessedYear)
        .orElse(null);
  }

  /** Names the member, unless the line does. */
  Envelope orNamed(String name) {
    return member.isEmpty() && !name.isEmpty()
        ? new Envelope(payload, name, program, stamp, stream, partial)
        : this;
  }

  /** Returns a copy with a different, complete payload. */
  Envelope around(String text) {
    return new Envelope(text, member, program, stamp, stream, false);
  }
}
