package org.etcdbench.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.etcdbench.cluster.grpc.Certificates;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.LocalEtcd;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The code within the sentences of {@code docs/guides/library.md}, and the examples in the public
 * Javadoc. {@code ExamplesIT} of bench-junit checks the guide's code blocks.
 */
class InlineExamplesIT {
  private static final Path API = Path.of("src/main/java/org/etcdbench/api");
  private static final Path MODEL = Path.of("../bench-model/src/main/java/org/etcdbench/core");

  private static final Pattern IN_GUIDE = Pattern.compile("`([^`]+)`");
  private static final Pattern IN_JAVADOC = Pattern.compile("(?<!<pre>)\\{@code\\s+([^}]+)}");
  private static final Pattern BLOCK = Pattern.compile("(?s)<pre>\\{@code\\s+(.*?)}</pre>");

  private static final Pattern TARGET = Pattern.compile("[\\w().-]+[<>]\\d\\S*");
  private static final Pattern CALL = Pattern.compile("([\\w.]+)\\(.*\\)");

  /** A method without its arguments: {@code rate()}, {@code set("load", ...)}, {@code Hosts.of}. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?=[A-Z]\\w+\\.|\\w+\\()(?:([A-Z]\\w+)\\.)?([a-z]\\w*)(?:\\((?:.*\\.{3})?\\))?");

  /** Declares the variables that an example may use. */
  private static final String SOURCE =
      """
      import static java.time.Duration.*;
      import io.etcd.jetcd.*;
      import java.nio.file.Path;
      import java.util.*;
      import org.etcdbench.api.*;
      import org.etcdbench.core.access.Access;
      import org.etcdbench.core.scenario.Slo;

      public class Examples {
        public static Bench bench;
        public static Result result;
        public static Path folder, caCert;
        public static KV kv;
        static Access access = Access.OPEN;
        static String name = "user", password = "secret";
        static java.time.Duration limit = ofSeconds(5);
        static ByteSequence key = ByteSequence.from(new byte[] {1}), value = key;
        %s
      }
      """;

  @TempDir private Path temporary;

  @Test
  void targetsCanBeParsed() throws IOException {
    assertThat(inline().filter(TARGET.asMatchPredicate()))
        .isNotEmpty()
        .allSatisfy(target -> assertThatCode(() -> Slo.parse(target)).doesNotThrowAnyException());
  }

  @Test
  void namedMethodsExist() throws Exception {
    Set<Class<?>> types = new HashSet<>(Set.of(Future.class, Access.class, Slo.class));
    for (Path file : publicSources(API)) {
      String name = file.getFileName().toString().replace(".java", "");
      addWithResults(Class.forName("org.etcdbench.api." + name), types);
    }

    assertThat(inline().map(NAME::matcher).filter(Matcher::matches))
        .isNotEmpty()
        .allSatisfy(
            name ->
                assertThat(types)
                    .as(name.group())
                    .filteredOn(
                        type -> name.group(1) == null || type.getSimpleName().equals(name.group(1)))
                    .anyMatch(type -> has(type, name.group(2))));
  }

  private static void addWithResults(Class<?> type, Set<Class<?>> types) throws Exception {
    if (types.add(type)) {
      for (Method method : type.getMethods()) {
        Matcher own =
            Pattern.compile("org\\.etcdbench\\.[\\w.$]+")
                .matcher(method.getGenericReturnType().getTypeName());
        while (own.find()) {
          addWithResults(Class.forName(own.group()), types);
        }
      }
    }
  }

  private static boolean has(Class<?> type, String method) {
    return Stream.of(type.getMethods()).map(Method::getName).anyMatch(method::equals);
  }

  /** They start large clusters or name other hosts, so they are not run. */
  @Test
  @QuickSystemTest
  void javadocBlocksCompile() throws IOException {
    List<String> methods = new ArrayList<>();
    for (String block : found(BLOCK, javadoc()).toList()) {
      methods.add("void block%d(Path cert, Path key) { %s; }".formatted(methods.size(), block));
    }

    assertThat(methods).isNotEmpty();
    compile(methods);
  }

  /** A benchmark is planned, which is when its settings are checked. */
  @Test
  @QuickSystemTest
  void callsCompileAndRun() throws Exception {
    List<String> calls =
        inline().filter(CALL.asMatchPredicate().and(NAME.asMatchPredicate().negate())).toList();
    List<String> methods = new ArrayList<>();
    for (String call : calls) {
      methods.add(
          "public static Object call%d() throws Exception { %s }"
              .formatted(methods.size(), body(call)));
    }
    compile(methods);

    try (URLClassLoader loader =
            new URLClassLoader(new URL[] {temporary.toUri().toURL()}, getClass().getClassLoader());
        Members members = EtcdBench.start(1);
        Client client = members.clientBuilder().build()) {
      Class<?> examples = loader.loadClass("Examples");
      setVariables(examples, client.getKVClient());
      assertThat(calls)
          .isNotEmpty()
          .allSatisfy(
              call ->
                  assertThatCode(() -> run(examples.getMethod("call" + calls.indexOf(call))))
                      .as(call)
                      .doesNotThrowAnyException());
    }
  }

  /** A sentence leaves out the object if that is a benchmark or an access. */
  private static String body(String call) {
    String first = call.substring(0, call.indexOf('('));
    if (has(Bench.class, first)) {
      return "return bench." + call + ";";
    }
    return (has(Access.class, first) ? "access." : "") + call + "; return null;";
  }

  private static void run(Method example) throws Exception {
    if (example.invoke(null) instanceof Bench bench) {
      bench.launch(RunMethod.RUN, new Experiment.Run()).prepare();
    }
  }

  private void setVariables(Class<?> examples, KV kv) throws Exception {
    Path folder = temporary.resolve("results");
    for (int daysAgo = 1; daysAgo <= 5; daysAgo++) {
      increments(daysAgo).keep(folder);
    }
    byte[] certificate = Certificates.shared().client().authorities().get(0).getEncoded();
    String pem =
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(Base64.getMimeEncoder().encodeToString(certificate));
    Bench bench =
        EtcdBench.local(1)
            .etcdBinary(LocalEtcd.ANY.find("", System.getenv(), line -> {}).path())
            .measureBlocking("increment", test -> test, (test, i) -> {});
    examples.getField("bench").set(null, bench);
    examples.getField("result").set(null, increments(0));
    examples.getField("folder").set(null, folder);
    examples.getField("caCert").set(null, Files.writeString(temporary.resolve("ca.pem"), pem));
    examples.getField("kv").set(null, kv);
  }

  private static Result increments(int daysAgo) {
    Scenario test =
        ScenarioBuilder.copyOf(Scenarios.custom("counters=100")).keys("increment").build();
    BenchResult today =
        new ResultSamples().row(test, 5, 2).build().withObjectives(List.of(Slo.parse("mean<1s")));
    Duration ago = Duration.ofDays(daysAgo);
    return new Result(
        RecordBuilder.copyOf(today)
            .with(BenchResult::startedAt, today.startedAt().minus(ago))
            .with(BenchResult::endedAt, today.endedAt().minus(ago))
            .build(),
        Optional.empty());
  }

  private void compile(List<String> methods) throws IOException {
    Path source = temporary.resolve("Examples.java");
    Files.writeString(source, SOURCE.formatted(String.join("\n", methods)));
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    String classes = System.getProperty("java.class.path");

    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, "-proc:none", "-cp", classes, source.toString());

    assertThat(status).as(errors.toString(UTF_8)).isZero();
  }

  private static Stream<String> inline() throws IOException {
    String guide =
        Files.readString(Path.of("../docs/guides/library.md")).replaceAll("(?s)```.*?```", "");
    return Stream.concat(found(IN_GUIDE, guide), found(IN_JAVADOC, javadoc())).distinct();
  }

  private static Stream<String> found(Pattern code, String text) {
    return code.matcher(text).results().map(match -> match.group(1).replaceAll("\\s+", " "));
  }

  /** The files that the Javadoc is made from, without the margins of their comments. */
  private static String javadoc() throws IOException {
    List<Path> files = new ArrayList<>(publicSources(API));
    files.addAll(publicSources(Path.of("../bench-junit/src/main/java/org/etcdbench/junit")));
    files.add(MODEL.resolve("access/Access.java"));
    files.add(MODEL.resolve("scenario/Slo.java"));
    files.add(Path.of("src/main/javadoc/overview.html"));
    StringBuilder text = new StringBuilder();
    for (Path file : files) {
      text.append(Files.readString(file).replaceAll("(?m)^ +\\*", ""));
    }
    return text.toString();
  }

  private static List<Path> publicSources(Path directory) throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.sorted().toList()) {
        if (Files.readString(file).lines().anyMatch(line -> line.startsWith("public "))) {
          sources.add(file);
        }
      }
    }
    return sources;
  }
}
