package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.testing.contract.ApiList;
import org.etcdbench.testing.contract.JsonPaths;
import org.junit.jupiter.api.Test;

/** Checks the fields and columns in the golden files against those listed in {@code config/api}. */
class FileFormatsTest {
  private static final String STORED = "/org/etcdbench/core/result/store/";
  private static final String FORMATS = "report --format";

  private final Map<String, Set<String>> offered = new TreeMap<>();

  @Test
  void hasAllFieldsAndColumnsThatWereReleasedAndListsWhatIsNew() throws IOException {
    collectAll();

    ApiList.named("files")
        .requireMatch(
            offered,
            offered,
            "Scripts read it. A column or field stays, under its name, with its unit; what replaces"
                + " it comes beside it, columns at the end.");
  }

  @Test
  void addsColumnsAtTheEndOnly() throws IOException {
    collectAll();

    ApiList.named("files")
        .released()
        .forEach(
            (file, columns) -> {
              if (file.endsWith(".csv")) {
                assertThat(offered.get(file))
                    .as("%s: scripts read columns by their place, so new ones come last", file)
                    .startsWith(columns.toArray(String[]::new));
              }
            });
  }

  private void collectAll() throws IOException {
    offered.put(FORMATS, new LinkedHashSet<>(ReportFormats.names()));
    collectFields("run.json", stored("run-v" + BenchResult.SCHEMA_VERSION + ".json"));
    collectColumns("timeseries.csv", stored("timeseries.csv"));
    for (Path file : golden("report", "report/format")) {
      String name = file.getFileName().toString();
      // file names start with the sample's name, as in two-sizes-comparison.json
      String kind = name.substring(name.lastIndexOf('-') + 1);
      if (kind.equals("results.csv")) {
        collectColumns(kind, Files.readString(file));
      } else if (List.of("comparison.json", "gate.json", "trend.json").contains(kind)) {
        collectFields(kind, Files.readString(file));
      }
    }
    List<Path> listings = new ArrayList<>(golden("cli", "cli/cluster"));
    listings.addAll(golden("diagnose", "diagnose/report"));
    for (Path file : listings) {
      String name = file.getFileName().toString();
      if (name.endsWith(".json")) {
        collectFields(name.replaceFirst("[-.].*", "") + " -w json", Files.readString(file));
      }
    }
  }

  private static String stored(String name) throws IOException {
    try (InputStream in = ApiList.class.getResourceAsStream(STORED + name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static List<Path> golden(String module, String directory) throws IOException {
    return Repo.list(
        Repo.root().resolve("bench-" + module + "/src/test/resources/org/etcdbench/" + directory));
  }

  private void collectColumns(String file, String text) {
    String header = text.lines().findFirst().orElseThrow();
    offered.put(file, new LinkedHashSet<>(List.of(header.split(",", -1))));
  }

  private void collectFields(String file, String json) throws IOException {
    offered.computeIfAbsent(file, f -> new TreeSet<>()).addAll(JsonPaths.of(json));
  }
}
