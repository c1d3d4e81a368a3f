package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.cluster.EtcdForTests;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the launcher and its class data sharing archive on a copy of the build. */
class LauncherIT {
  private static final String PREPARING =
      "# Creating a class archive for faster startup (first run only) ...\n";
  private static final String FROM_ARCHIVE = "org.etcdbench.cli.Main source: shared objects file";

  @TempDir private Path directory;
  private Path home;
  private Path jar;
  private Path archives;

  /** Copies the build output without sources, so that the launcher does not rebuild. */
  @BeforeEach
  void copyTheProgram() throws IOException {
    home = directory.resolve("home");
    Path target = Files.createDirectories(home.resolve("bench-cli").resolve("target"));
    archives = target.resolve("archive");
    Path built = Repo.root().resolve("bench-cli").resolve("target");
    Files.copy(Repo.root().resolve("etcd-bench"), home.resolve("etcd-bench"));
    jar = copy(built.resolve("bench-cli.jar"), target);
    for (Path library : Repo.list(built.resolve("lib"))) {
      copy(library, Files.createDirectories(target.resolve("lib")));
    }
    for (Path options : Repo.list(Repo.root().resolve("config/jvm"))) {
      copy(options, Files.createDirectories(home.resolve("config/jvm")));
    }
    for (Path profile : Repo.list(Repo.root().resolve("profiles"))) {
      copy(profile, Files.createDirectories(home.resolve("profiles")));
    }
  }

  private static Path copy(Path file, Path directory) throws IOException {
    return Files.copy(
        file, directory.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
  }

  private record Started(String out, String err) {}

  private Started start(Map<String, String> environment) throws IOException, InterruptedException {
    return start(environment, home.resolve("etcd-bench").toString(), "--version");
  }

  private Started start(Map<String, String> environment, String... command)
      throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_BENCH_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().putAll(environment);
    Process process = builder.start();
    assertThat(process.waitFor()).as(Files.readString(err)).isZero();
    return new Started(Files.readString(out), Files.readString(err));
  }

  private Started start() throws IOException, InterruptedException {
    return start(Map.of());
  }

  private boolean usesTheArchive(Map<String, String> environment) throws Exception {
    Path log = directory.resolve("classes");
    Map<String, String> all = new HashMap<>(environment);
    // JVM options are split at spaces
    all.put("ETCD_BENCH_JAVA_OPTS", "-Xlog:class+load:file=" + log);
    start(all);
    return Files.readString(log).contains(FROM_ARCHIVE);
  }

  private List<Path> made() {
    return Repo.list(archives).stream()
        .filter(path -> path.toString().matches(".*\\.(jsa|aot)"))
        .toList();
  }

  @Test
  void aBundledRuntimeIsPreferredToJavaHome() throws Exception {
    Path bin = Files.createDirectories(home.resolve("runtime/bin"));
    Files.writeString(home.resolve("runtime/PLATFORM"), "Linux");
    Files.createSymbolicLink(
        bin.resolve("java"), Path.of(System.getProperty("java.home"), "bin", "java"));

    assertThat(start(Map.of("JAVA_HOME", "/nonexistent", "ETCD_BENCH_ARCHIVE", "off")).out())
        .startsWith("etcd-bench ");
  }

  @Test
  void aBundledRuntimeThatDoesNotStartNamesItsPlatform() throws Exception {
    Files.writeString(
        Files.createDirectories(home.resolve("runtime")).resolve("PLATFORM"), "glibc 2.34");

    Started started =
        start(
            Map.of(),
            "sh",
            "-c",
            "\"$0\" --version; echo $?",
            home.resolve("etcd-bench").toString());

    assertThat(started.out()).isEqualTo("1\n");
    assertThat(started.err()).contains("glibc 2.34");
  }

  /** Combines several checks, because creating an archive is slow. */
  @Test
  @QuickSystemTest
  void preparesFasterStartsOnceUsesThemAndTriesAnewWhenAJarIsNewer() throws Exception {
    Started first = start();
    assertThat(first.err()).isEqualTo(PREPARING);
    assertThat(first.out()).startsWith("etcd-bench ").hasLineCount(1);
    assertThat(made()).hasSize(1);
    assertThat(Repo.names(archives)).noneMatch(name -> name.startsWith("new."));

    usesWhatItPrepared(first.out());
    doesWithoutAnArchiveThatIsNoneAndSaysNothing(first.out());
    triesAnewWhenAJarIsNewer();
  }

  private void usesWhatItPrepared(String version) throws Exception {
    Started second = start();
    assertThat(second.err()).isEmpty();
    assertThat(second.out()).isEqualTo(version);
    assertThat(usesTheArchive(Map.of())).isTrue();
    assertThat(usesTheArchive(Map.of("ETCD_BENCH_ARCHIVE", "off"))).isFalse();
  }

  private void doesWithoutAnArchiveThatIsNoneAndSaysNothing(String version) throws Exception {
    Path archive = made().get(0);
    Files.delete(archive);
    Files.writeString(archive, "garbage", StandardOpenOption.CREATE_NEW);

    Started started = start();

    assertThat(started.out()).isEqualTo(version);
    assertThat(started.err()).isEmpty();
  }

  /** Forces archive creation to fail, which is faster than letting it succeed. */
  private void triesAnewWhenAJarIsNewer() throws Exception {
    FileTime before = Files.getLastModifiedTime(made().get(0));
    Files.setLastModifiedTime(jar, FileTime.from(before.toInstant().plus(Duration.ofMillis(10))));
    breakTheTrainingRun();

    assertThat(start().err()).isEqualTo(PREPARING);

    assertThat(start().err()).isEmpty();
    assertThat(usesTheArchive(Map.of())).isFalse();
  }

  /** Removes the YAML parser, so that the archive's training run fails. */
  private void breakTheTrainingRun() throws IOException {
    for (Path library : Repo.list(jar.resolveSibling("lib"))) {
      if (library.toString().contains("snakeyaml")) {
        Files.delete(library);
      }
    }
  }

  @Test
  @QuickSystemTest
  void startsFromADirectoryWithBlanksInItsName() throws Exception {
    home = Files.move(home, directory.resolve("home with blanks"));

    assertThat(start().out()).startsWith("etcd-bench ").hasLineCount(1);

    Started second = start();
    assertThat(second.out()).startsWith("etcd-bench ").hasLineCount(1);
    assertThat(second.err()).isEmpty();
  }

  /** A shell creates the files, because this JVM may also lack a UTF-8 locale. */
  @Test
  void findsFilesWithLettersBeyondAsciiWithoutALocaleThatHasThem() throws Exception {
    String script =
        """
        name=$(printf '\\350\\212\\202')
        mkdir "$1/$name" && mv "$2" "$1/$name/home" && cd "$1/$name"
        printf 'members,op,qps\\n3,put,5\\n' >"$name.csv"
        exec "$1/$name/home/etcd-bench" import "$name.csv" --out "out $name"
        """;

    Started started =
        start(
            Map.of("LC_ALL", "C", "ETCD_BENCH_ARCHIVE", "off"),
            "sh",
            "-c",
            script,
            "sh",
            directory.toString(),
            home.toString());

    assertThat(started.out()).contains("3 members");
    assertThat(started.err()).contains("# Result: out ");
  }

  @Test
  void doesWithoutAnArchiveWhereItCannotBeKept() throws Exception {
    Files.writeString(archives, "in its way");

    Started started = start();

    assertThat(started.out()).startsWith("etcd-bench ").hasLineCount(1);
    assertThat(started.err()).isEmpty();
  }

  @Test
  @QuickSystemTest
  void triesOnceOnlyWhenJavaCannotMakeOne() throws Exception {
    breakTheTrainingRun();
    assertThat(start().err()).isEqualTo(PREPARING);

    Started second = start();

    assertThat(second.err()).isEmpty();
    assertThat(second.out()).startsWith("etcd-bench ").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({
    "JAVA_TOOL_OPTIONS, -XX:+UseG1GC -Xms600m, run quick --dry-run --driver loopback, G1",
    "JDK_JAVA_OPTIONS, -XX:+UseParallelGC, --version, Parallel",
    "_JAVA_OPTIONS, -XX:+UseG1GC, --version, G1",
    "ETCD_BENCH_JAVA_OPTS, -XX:+UseG1GC, --version, G1",
    "JAVA_TOOL_OPTIONS, -Xms600m -XX:+UseGCOverheadLimit, --version, Serial"
  })
  @QuickSystemTest
  void startsWithTheCollectorAndHeapThatTheUserSelects(
      String variable, String options, String args, String collector) throws Exception {
    Map<String, String> environment =
        new HashMap<>(Map.of("ETCD_BENCH_ARCHIVE", "off", variable, options));
    environment.merge("ETCD_BENCH_JAVA_OPTS", " -Xlog:gc:stderr", String::concat);

    Started started =
        start(environment, "sh", "-c", "\"$0\" " + args, home.resolve("etcd-bench").toString());

    assertThat(started.err()).contains("Using " + collector);
  }

  /** The commands lack arguments, so they end before they connect to anything. */
  @ParameterizedTest
  @CsvSource({
    "predict --endpoints, Parallel",
    "predict, Serial",
    "'benchmark --members=3,7', Parallel",
    "'benchmark --members=11,15', Parallel",
    "benchmark --members 3 --members 7, Parallel",
    "'benchmark --members 3 --key-size 1,2', Serial"
  })
  @QuickSystemTest
  void startsACommandLikeRunOnlyIfItMeasuresLikeRun(String args, String collector)
      throws Exception {
    Started started =
        start(
            Map.of("ETCD_BENCH_ARCHIVE", "off", "ETCD_BENCH_JAVA_OPTS", "-Xlog:gc:stderr"),
            "sh",
            "-c",
            "\"$0\" " + args + " || [ $? = 2 ]",
            home.resolve("etcd-bench").toString());

    assertThat(started.err()).contains("Using " + collector);
    // the JVM reports an unknown compiler command on stdout
    assertThat(started.out()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "ETCD_BENCH_JAVA_OPTS, -Xmx256m, run, 256",
    "JAVA_TOOL_OPTIONS, -Xmx4g, benchmark, 4096",
    "JDK_JAVA_OPTIONS, -XX:MaxHeapSize=64m, benchmark, 64",
    "JAVA_TOOL_OPTIONS, -ea, run, 512"
  })
  @QuickSystemTest
  void usesTheMaximumHeapThatTheUserSets(String variable, String option, String command, long mib)
      throws Exception {
    Started started =
        start(
            Map.of("ETCD_BENCH_ARCHIVE", "off", variable, option + " -XX:+PrintCommandLineFlags"),
            home.resolve("etcd-bench").toString(),
            command,
            "--version");

    assertThat(started.out()).contains("-XX:MaxHeapSize=" + (mib << 20) + " ");
    assertThat(started.err()).doesNotContain("warning");
  }

  /** A Java installation whose program prints its arguments. */
  private Path otherJava(String version) throws IOException {
    Path java = Files.createDirectories(directory.resolve("jdk/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho \"$@\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"" + version + "\"\n");
    return directory.resolve("jdk");
  }

  @ParameterizedTest
  @CsvSource({"1.8.0_392, 8", "11.0.22, 11", "16, 16"})
  void refusesAnOldJavaByItsVersion(String version, int major) throws Exception {
    Started started =
        start(
            Map.of("JAVA_HOME", otherJava(version).toString()),
            "sh",
            "-c",
            "\"$0\" --version; echo $?",
            home.resolve("etcd-bench").toString());

    assertThat(started.out()).isEqualTo("1\n");
    assertThat(started.err()).contains("Java " + major + ";", "17", "JAVA_HOME");
  }

  @Test
  void omitsTheOptionsOfHotSpotOnOpenJ9() throws Exception {
    Path jdk = otherJava("17.0.9");
    Files.createDirectories(jdk.resolve("lib/j9vm"));

    assertThat(start(Map.of("JAVA_HOME", jdk.toString())).out())
        .contains("-Xmx512m")
        .doesNotContain("-XX:", "-Xlog");
  }

  @ParameterizedTest
  @CsvSource({"false, boringssl", "true, jdk"})
  @EnabledOnOs(
      value = OS.LINUX,
      architectures = {"amd64", "aarch64"})
  @QuickSystemTest
  void recordsTheTlsProviderThatItCouldLoad(
      boolean unavailable,
      String provider,
      @TempDir(factory = EtcdForTests.TempDirs.class) Path work)
      throws Exception {
    Path profile =
        Files.writeString(
            directory.resolve("tls.yaml"),
            """
    runs: 1
    members: 1
    generator-warmup: 100ms
    scenarios:
      - { operation: put, warmup: { iterations: 0 }, measurement: { total: 20 } }
    """);
    Path results = directory.resolve("results");

    // a busy machine can make the result invalid
    start(
        Map.of(
            "ETCD_BENCH_ARCHIVE",
            "off",
            "ETCD_BENCH_JAVA_OPTS",
            "-Dio.netty.handler.ssl.noOpenSsl=" + unavailable),
        "sh",
        "-c",
        "\"$0\" run --tls \"$@\" || [ $? = 13 ]",
        home.resolve("etcd-bench").toString(),
        profile.toString(),
        "--etcd=" + EtcdForTests.any().path(),
        "--work-dir=" + work,
        "--out=" + results);

    BenchResult result = ResultStore.load(results.resolve("latest"));
    assertThat(result.environment().tlsProvider()).isEqualTo(provider);
    assertThat(result.scenarios().get(0).runs().get(0).measured().get(0).generator().driverCpuNs())
        .isPositive();
  }
}
