package org.etcdbench.jmh.paired;

import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.etcdbench.cluster.grpc.Endpoint;

/** A measurement request, sent to a generator process as one line. */
record MeasureRequest(List<Endpoint> endpoints, Cell cell, Lengths lengths, int iterations) {

  String toLine() {
    StringBuilder line = new StringBuilder(cell.name());
    line.append(' ').append(lengths.warmup()).append(' ').append(lengths.measured());
    line.append(' ').append(iterations);
    endpoints.forEach(e -> line.append(' ').append(e.member()).append('=').append(e.uri()));
    return line.toString();
  }

  static MeasureRequest parse(String line) {
    String[] words = line.split(" ", -1);
    List<Endpoint> endpoints =
        Arrays.stream(words)
            .skip(4)
            .map(word -> word.split("=", 2))
            .map(MeasureRequest::endpoint)
            .toList();
    Lengths lengths = new Lengths(Duration.parse(words[1]), Duration.parse(words[2]));
    return new MeasureRequest(endpoints, Cell.parse(words[0]), lengths, Integer.parseInt(words[3]));
  }

  private static Endpoint endpoint(String[] parts) {
    return new Endpoint(parts[0], URI.create(parts[1]));
  }
}
