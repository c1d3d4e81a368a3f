package org.etcdbench.report.format.internal.export;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.etcdbench.report.text.internal.Printable;

/**
 * The YAML files that commands generate for users to adapt. Their last line has a checksum, which
 * reveals any edit.
 *
 * <p>Earlier releases wrote no checksum. Their files count as unedited if they fit the template of
 * that time, in which {@code <n>} is a number, {@code <word>} has no spaces, and {@code <text>} is
 * the rest of a line. The templates therefore do not follow changes of the generators.
 */
enum GeneratedYaml {
  TREND(
      "trend",
      lines(
          """
          tests:
            etcd-bench:
              type: csv
              file: '<text>
              time_column: time
              attributes: [id, etcd_version, tool_version]
              metrics:
          """),
      anyOf(
          "      # measured under a CPU quota, whose pauses add to the latency\n",
          "      <word>:\n        direction: <n>\n")),

  CAPTURE(
      "capture",
      "(?:# .++\\n){1,100}+"
          + lines("name: captured\ndescription: \"workload of the cluster at <text>\n")
          + anyOf(
              """
              scenarios:
                - target: all
                  conns: 10
                  arrival: poisson
                  measurement: { iterations: 3, time: 20s }
                  mix:
              """,
              """
              # Counted from their keys. Each sends its own watches, leases, polls and lists.
              api-servers: <n>
              runs: 1
              scenarios:
                - target: all
                  conns: 10
                  arrival: poisson
                  timeout: 30s
                  measurement: { iterations: 1, time: 5m }
                  mix:
              """),
      anyOf(
          "      # <text>\n",
          "      - { keys: <word>, operation: <word>, rate: <n> }\n",
          "      - { keys: <word>, operation: <word>, rate: <n>, key-size: <n>, key-space: <n>, value-size: <n> }\n",
          "# Omitted because no writes were observed: <text>\n")),

  LOGS(
      "logs",
      lines(
          """
          # The shapes of the slowest requests in an etcd log, for a test cluster. Each test sends one of
          # them once per second, beside small reads and writes that show how long others wait.
          # Key counts and sizes come from the log. The rates and the key size are assumptions, because
          # a log has only the requests that were slow. A transaction is replayed as one write.

          description: The slowest requests of an etcd log
          members: 3
          runs: 1
          measurement: { iterations: 1, time: 20s }

          scenarios:
          """),
      anyOf("  # The same keys, read in pages.\n", slowRequest(""), slowRequest(", limit: <n>"))),

  DIAGNOSE(
      "diagnose",
      lines(
          """
          # Rehearses growing from 3 to 7 members. Run it with: etcd-bench disturb FILE
          #
          # The database is generated, with the shape of a snapshot<text>
          # <text>
          # Add --etcd-version for the version that you operate, and --hosts for your own machines.

          members: 3

          db-size: <word>
          db-value-size: <n>
          db-history: <n>
          db-free: <n>%

          # Each member joins as a learner, and is promoted when it has caught up.
          events:
            - add-member@20s
            - promote@caught-up
            - add-member@+10s
            - promote@caught-up
            - add-member@+10s
            - promote@caught-up
            - add-member@+10s
            - promote@caught-up

          timeout: 10s
          key-space: 1000
          max-in-flight: 10_000

          # A snapshot does not record the load, so set these rates to your own.
          scenarios:
            - operation: put
              target: all
              conns: 3
              rate: 100

            - operation: range
              consistency: linearizable
              target: all
              conns: 3
              rate: 100
          """),
      anyOf("\n"));

  private static final String WRITTEN_BY = "# Written by etcd-bench ";

  /** Every generated file starts with a comment, apart from Otava's configuration. */
  private static final Pattern START = Pattern.compile("# |tests:\\n");

  private final String command;
  private final Pattern head;
  private final Pattern repeated;

  GeneratedYaml(String command, String head, String repeated) {
    this.command = command;
    // a byte of a name in UTF-8 may be one that otherwise ends a line
    this.head = Pattern.compile(head, Pattern.UNIX_LINES);
    this.repeated = Pattern.compile(repeated, Pattern.UNIX_LINES);
  }

  /** The text with the last line added. */
  String withChecksum(String text) {
    String saved = Printable.of(text);
    return saved + lastLine(saved, StandardCharsets.UTF_8);
  }

  boolean isUnedited(FileText text) throws IOException {
    if (!text.startsWith(START)) {
      return false;
    }
    String all = text.all();
    int last = all.lastIndexOf(WRITTEN_BY);
    return last < 0
        ? fitsTemplate(all)
        : all.substring(last).equals(lastLine(all.substring(0, last), StandardCharsets.ISO_8859_1));
  }

  private String lastLine(String before, Charset encoding) {
    CRC32 checksum = new CRC32();
    checksum.update(before.getBytes(encoding));
    return String.format(
        Locale.ROOT,
        "%s%s, which does not replace this file after an edit (checksum %08x).\n",
        WRITTEN_BY,
        command,
        checksum.getValue());
  }

  private boolean fitsTemplate(String text) {
    Matcher matcher = head.matcher(text);
    while (matcher.lookingAt()) {
      int end = matcher.end();
      if (end == text.length()) {
        return true;
      }
      matcher.usePattern(repeated).region(end, text.length());
    }
    return false;
  }

  private static String slowRequest(String limit) {
    return """
          - mix-name: <word>
            target: leader
            conns: 4
            arrival: poisson
            timeout: 30s
            key-size: 48
            mix:
              - { operation: <word>, keys: logged, rate: 1, key-space: <n>, value-size: <n>%s }
              - { operation: range, keys: small, rate: 100, key-space: 100, value-size: 512 }
              - { operation: txn, keys: small, rate: 50 }
        """
        .formatted(limit);
  }

  private static String anyOf(String... templates) {
    return Stream.of(templates)
        .map(GeneratedYaml::lines)
        .collect(Collectors.joining("|", "(?:", ")"));
  }

  /** The regular expression for a template. */
  private static String lines(String template) {
    return Pattern.quote(template)
        .replace("<n>", "\\E-?[\\d.]++\\Q")
        .replace("<word>", "\\E\\S+\\Q")
        .replace("<text>", "\\E.++\\Q");
  }
}
