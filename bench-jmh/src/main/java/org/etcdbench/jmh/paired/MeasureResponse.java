package org.etcdbench.jmh.paired;

import java.io.IOException;

/**
 * A generator process's measurement, sent to its parent as one line.
 *
 * @param requests the requests completed in the measurement window
 * @param meanNs the mean response time of successful requests
 */
record MeasureResponse(long requests, double okPerSec, double meanNs, long failed) {
  private static final String MARK = "answer";

  String toLine() {
    return String.join(
        " ",
        MARK,
        Long.toString(requests),
        Double.toString(okPerSec),
        Double.toString(meanNs),
        Long.toString(failed));
  }

  static MeasureResponse parse(String line) throws IOException {
    String[] words = line.split(" ", -1);
    if (words.length != 5 || !words[0].equals(MARK)) {
      throw new IOException("the generator's process said: " + line);
    }
    return new MeasureResponse(
        Long.parseLong(words[1]),
        Double.parseDouble(words[2]),
        Double.parseDouble(words[3]),
        Long.parseLong(words[4]));
  }
}
