package org.etcdbench.jmh.paired;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.util.GoDuration;

/** The figures that another client printed. */
record ClientOutput(double okPerSec, double meanNs, long failed) {
  private static final Pattern GO_RATE = Pattern.compile("(?m)^\\s+Requests/sec:\\s+(\\S+)$");
  private static final Pattern GO_MEAN = Pattern.compile("(?m)^\\s+Average:\\s+(\\S+) secs\\.$");
  private static final Pattern GO_ERRORS = Pattern.compile("(?ms)^Error distribution:$(.*)");
  private static final Pattern GO_COUNT = Pattern.compile("(?m)^\\s+\\[(\\d+)\\]");

  private static final Pattern H2LOAD_RATE =
      Pattern.compile("(?m)^finished in \\S+ ([0-9.]+) req/s,");
  private static final Pattern H2LOAD_BAD =
      Pattern.compile(
          "(?m)^requests: (\\d+) total,.* (\\d+) failed, (\\d+) errored, (\\d+) timeout$");
  private static final Pattern H2LOAD_MEAN =
      Pattern.compile("(?m)^time for request:\\s+\\S+\\s+\\S+\\s+([0-9.]+(?:us|ms|s))\\s");

  /** Parses the output of etcd's benchmark tool with {@code --precise}, for the whole run. */
  static ClientOutput ofGo(String printed) throws IOException {
    long failed = 0;
    Matcher errors = GO_ERRORS.matcher(printed);
    if (errors.find()) {
      for (Matcher count = GO_COUNT.matcher(errors.group(1)); count.find(); ) {
        failed += Long.parseLong(count.group(1));
      }
    }
    return new ClientOutput(
        Double.parseDouble(find(GO_RATE, printed).group(1)),
        Double.parseDouble(find(GO_MEAN, printed).group(1)) * 1e9,
        failed);
  }

  /** Parses the output of h2load, whose rate of 2xx responses includes gRPC errors. */
  static ClientOutput ofH2load(String printed) throws IOException {
    Matcher rate = find(H2LOAD_RATE, printed);
    Matcher bad = find(H2LOAD_BAD, printed);
    Matcher mean = find(H2LOAD_MEAN, printed);
    return new ClientOutput(
        Double.parseDouble(rate.group(1)),
        GoDuration.parseNs(mean.group(1)).orElseThrow(),
        Long.parseLong(bad.group(2)) + Long.parseLong(bad.group(3)) + Long.parseLong(bad.group(4)));
  }

  private static Matcher find(Pattern pattern, String printed) throws IOException {
    Matcher matcher = pattern.matcher(printed);
    if (!matcher.find()) {
      throw new IOException("the client printed no line like '" + pattern + "':\n" + printed);
    }
    return matcher;
  }
}
