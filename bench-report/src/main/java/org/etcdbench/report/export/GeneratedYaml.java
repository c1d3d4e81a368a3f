package org.etcdbench.report.export;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.etcdbench.report.util.Printable;

/**
 * The YAML files that commands generate for users to adapt. Their last line has a checksum, which
 * reveals any edit.
 */
enum GeneratedYaml {
  TREND,
  CAPTURE,
  LOGS,
  DIAGNOSE;

  private static final String WRITTEN_BY = "# Written by etcd-bench ";

  /** Every generated file starts with a comment, apart from Otava's configuration. */
  private static final Pattern START = Pattern.compile("# |tests:\\n");

  /**
   * Otava's configuration as releases without a checksum wrote it, which nightly jobs must replace.
   * Their profiles are never replaced, because an edited value could not be detected.
   */
  private static final Pattern OTAVA_HEAD =
      Pattern.compile(
          """
          tests:
            etcd-bench:
              type: csv
              file: '.++
              time_column: time
              attributes: \\[id, etcd_version, tool_version]
              metrics:
          """,
          Pattern.UNIX_LINES);

  private static final Pattern OTAVA_METRIC_LINE =
      Pattern.compile(
          " {6}(# measured under a CPU quota, whose pauses add to the latency|\\S+:)| {8}direction: -?1");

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
        ? this == TREND && isOtavaTemplate(all)
        : all.substring(last).equals(lastLine(all.substring(0, last), StandardCharsets.ISO_8859_1));
  }

  private String lastLine(String before, Charset encoding) {
    CRC32 checksum = new CRC32();
    checksum.update(before.getBytes(encoding));
    return String.format(
        Locale.ROOT,
        "%s%s, which does not replace this file after an edit (checksum %08x).\n",
        WRITTEN_BY,
        name().toLowerCase(Locale.ROOT),
        checksum.getValue());
  }

  private static boolean isOtavaTemplate(String text) {
    Matcher head = OTAVA_HEAD.matcher(text);
    return head.lookingAt()
        && text.substring(head.end()).lines().allMatch(OTAVA_METRIC_LINE.asMatchPredicate());
  }
}
