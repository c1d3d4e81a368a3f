package org.etcdbench.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Collectors;

/** Runs {@code diagnose} on texts, and writes the lines of etcd's log that they need. */
final class Diagnoses {
  private static final Instant START = Instant.parse("2026-03-04T10:00:00Z");

  private Diagnoses() {}

  static String incident(String name) throws IOException {
    return Files.readString(
        Repo.root().resolve("bench-cli/src/test/resources/incidents").resolve(name));
  }

  /** A line at this many seconds after the start of a log. Its fields have single quotes. */
  static String line(double sec, String level, String message, String fields) {
    return "{'level':'%s','ts':'%s','caller':'etcdserver/server.go:1','msg':'%s'%s}\n"
        .formatted(
            level,
            START.plusMillis(Math.round(1000 * sec)),
            message,
            fields.isEmpty() ? "" : "," + fields)
        .replace('\'', '"');
  }

  /** Diagnoses the texts as the files m1, m2 and so on. */
  static JsonNode json(Path directory, String... texts) throws IOException {
    String[] files = new String[texts.length];
    for (int i = 0; i < texts.length; i++) {
      files[i] = Files.writeString(directory.resolve("m" + (i + 1)), texts[i]).toString();
    }
    return DiagnoseCommandTest.json(files);
  }

  /** The severity and code of each problem, such as {@code warning peers, note resolved}. */
  static String problems(JsonNode json) {
    return json.path("problems")
        .valueStream()
        .map(one -> one.path("severity").asText() + " " + one.path("code").asText())
        .collect(Collectors.joining(", "));
  }
}
