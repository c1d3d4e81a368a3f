package org.etcdbench.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.api.Bench;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.InconclusiveException;
import org.etcdbench.api.Members;
import org.etcdbench.api.Ratio;
import org.etcdbench.api.Result;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of the README and {@code docs/guides/library.md}. */
@org.etcdbench.junit.EtcdBench(members = 3, failIfInconclusive = false)
class ExamplesIT {
  private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```java\\R(.*?)```");
  private static final Pattern ANNOTATION = Pattern.compile("`(@EtcdBench[^`]*)`");
  private static final Pattern IMPORT = Pattern.compile("(?m)^import [\\w. ]+\\.(\\w+);$");
  private static final Pattern UNQUALIFIED_NAME = Pattern.compile("(?<![\\w.])\\w+");
  private static final Path API = Path.of("../bench-api/src/main/java/org/etcdbench/api");

  @TempDir private Path folder;

  @SystemTest
  @Test
  void aCounterCostsLessThanTwentyWrites(Bench bench, Members members) {
    try (Client client = Client.builder().endpoints(members.endpoints()).build()) {
      KV kv = client.getKVClient();
      ByteSequence key = ByteSequence.from("counter", UTF_8);

      Result result =
          bench
              .measure("put")
              .measure("counter", i -> kv.get(key).thenCompose(read -> kv.put(key, key)))
              .warmup(ofMillis(200))
              .time(ofMillis(500))
              .runs(4)
              .run();

      result.row("counter").against(result.row("put")).p50().assertBelow(20);
    }
  }

  @SystemTest
  @Test
  void aTargetIsMetMissedOrUndecided(Bench bench) {
    Throwable thrown =
        catchThrowable(
            () -> {
              bench
                  .measure("put")
                  .rate(200)
                  .runs(1)
                  .slo(Slo.Figure.P99, ofMillis(50))
                  .run()
                  .assertTargets();
            });

    // a busy machine may miss the target
    assertThat(thrown)
        .satisfiesAnyOf(
            met -> assertThat(met).isNull(),
            missed -> assertThat(missed).hasMessageStartingWith("FAIL p99<50ms"),
            undecided -> assertThat(undecided).isInstanceOf(InconclusiveException.class));
  }

  @SystemTest
  @Test
  void sizesTakeTurnsAndTheResultIsKept() {
    Result result =
        EtcdBench.local(1, 3)
            .measure("put")
            .clients(10)
            .warmup(ofSeconds(5))
            .time(ofSeconds(5))
            .runs(1)
            .run();

    double writesPerSec = result.row("put", 3).perSec();
    Path kept = result.keep(folder);

    assertThat(EtcdBench.load(kept).row("put", 3).perSec()).isPositive().isEqualTo(writesPerSec);
    assertThat(kept.resolve("report.html")).content().contains("3 members compared with 1");
  }

  @SystemTest
  @Test
  void comparesTwoSizesInAJmhTable() {
    Result result =
        EtcdBench.local(3, 7)
            .measure("put")
            .clients(100)
            .warmup(ofMillis(500))
            .time(ofSeconds(1))
            .runs(2)
            .run();

    Ratio cost = result.row("put", 7).against(result.row("put", 3)).throughput();

    assertThat(cost.value()).isBetween(cost.low(), cost.high());
    assertThat(result.jmhTable())
        .containsPattern(" 7 +thrpt +10 ")
        .containsPattern(":p0.99 +7 +sample ");
  }

  @Test
  void theDocumentShowsThese() throws IOException {
    List<String> sources = new ArrayList<>();
    sources.addAll(read("src/test/java/org/etcdbench/junit", "ExamplesIT.java"));
    sources.addAll(read("../bench-api/src/test/java/org/etcdbench/api", "*Example*.java"));
    sources.addAll(read("../docs/samples/src/main/java/samples", "*.java"));
    sources.addAll(read("../docs/samples/src/test/java/samples", "*.java"));

    for (String page : List.of("../docs/guides/library.md", "../README.md")) {
      assertThat(JAVA_BLOCK.matcher(Files.readString(Path.of(page))).results())
          .as(page)
          .isNotEmpty()
          .allSatisfy(block -> assertIsRunAndHasItsImports(block.group(1), sources));
    }
  }

  /** {@code InlineExamplesTest} of bench-api runs the guide's other inline examples. */
  @Test
  void theAnnotationsInTheGuidesTextAreRun() throws IOException {
    String tests = String.join("", read("src/test/java/org/etcdbench/junit", "*Test.java"));

    assertThat(ANNOTATION.matcher(Files.readString(Path.of("../docs/guides/library.md"))).results())
        .isNotEmpty()
        .allSatisfy(annotation -> assertThat(tests).contains(annotation.group(1)));
  }

  private static void assertIsRunAndHasItsImports(String example, List<String> sources) {
    String code = IMPORT.matcher(example).replaceAll("").strip();
    List<String> origins = sources.stream().filter(source -> contains(source, code)).toList();

    assertThat(origins).as("tests and samples that contain:%n%s", code).isNotEmpty();
    assertThat(IMPORT.matcher(example).results().map(MatchResult::group))
        .as("imports of:%n%s", code)
        .containsExactlyInAnyOrderElementsOf(importsNeeded(code, origins.get(0)));
  }

  /** At a blank line, an example may skip lines of its source, such as assertions. */
  private static boolean contains(String source, String code) {
    String text = withoutWhitespace(source);
    int from = 0;
    for (String paragraph : code.split("\\R\\R", -1)) {
      String part = withoutWhitespace(paragraph);
      int at = text.indexOf(part, from);
      if (at < 0) {
        return false;
      }
      from = at + part.length();
    }
    return true;
  }

  /** The source compiles, so it imports every name of the code that is not in its own package. */
  private static List<String> importsNeeded(String code, String source) {
    List<String> names =
        UNQUALIFIED_NAME
            .matcher(code.replaceAll("\"[^\"]*\"", ""))
            .results()
            .map(MatchResult::group)
            .distinct()
            .toList();
    Stream<String> imported =
        IMPORT
            .matcher(source)
            .results()
            .filter(line -> names.contains(line.group(1)))
            .map(MatchResult::group)
            // the code of the samples stands for the reader's own
            .filter(line -> !line.contains(" samples."));
    Stream<String> samePackage =
        names.stream()
            .filter(name -> source.startsWith("package org.etcdbench.api;"))
            .filter(name -> Character.isUpperCase(name.charAt(0)))
            .filter(name -> Files.exists(API.resolve(name + ".java")))
            .map(name -> "import org.etcdbench.api." + name + ";");
    return Stream.concat(imported, samePackage).toList();
  }

  private static String withoutWhitespace(String text) {
    return text.replaceAll("\\s", "");
  }

  private static List<String> read(String directory, String glob) throws IOException {
    List<String> texts = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(directory), glob)) {
      for (Path file : files) {
        texts.add(Files.readString(file));
      }
    }
    return texts;
  }
}
