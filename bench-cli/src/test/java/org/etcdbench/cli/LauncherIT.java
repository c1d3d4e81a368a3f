package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.etcdbench.cli.ProgramCopy.Started;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the launcher selects and configures Java. */
class LauncherIT {
  @TempDir private Path directory;
  private ProgramCopy program;

  @BeforeEach
  void copyTheProgram() throws IOException {
    program = new ProgramCopy(directory, "home");
  }

  @Test
  void aBundledRuntimeIsPreferredToJavaHome() throws Exception {
    Path bin = Files.createDirectories(program.home().resolve("runtime/bin"));
    Files.writeString(program.home().resolve("runtime/PLATFORM"), "Linux");
    Files.createSymbolicLink(
        bin.resolve("java"), Path.of(System.getProperty("java.home"), "bin", "java"));

    assertThat(
            program.start(Map.of("JAVA_HOME", "/nonexistent", "ETCD_BENCH_ARCHIVE", "off")).out())
        .startsWith("etcd-bench ");
  }

  @Test
  void aBundledRuntimeThatDoesNotStartNamesItsPlatform() throws Exception {
    Files.writeString(
        Files.createDirectories(program.home().resolve("runtime")).resolve("PLATFORM"),
        "glibc 2.34");

    Started started =
        program.start(Map.of(), "sh", "-c", "\"$0\" --version; echo $?", program.launcher());

    assertThat(started.out()).isEqualTo("1\n");
    assertThat(started.err()).contains("glibc 2.34");
  }

  /** A shell creates the files, because this JVM may also lack a UTF-8 locale. */
  @Test
  @QuickSystemTest
  void findsFilesWithLettersBeyondAsciiWithoutALocaleThatHasThem() throws Exception {
    String script =
        """
        name=$(printf '\\350\\212\\202')
        mkdir "$1/$name" && mv "$2" "$1/$name/home" && cd "$1/$name"
        printf 'members,op,qps\\n3,put,5\\n' >"$name.csv"
        exec "$1/$name/home/etcd-bench" import "$name.csv" --out "out $name"
        """;

    Started started =
        program.start(
            Map.of("LC_ALL", "C", "ETCD_BENCH_ARCHIVE", "off"),
            "sh",
            "-c",
            script,
            "sh",
            directory.toString(),
            program.home().toString());

    assertThat(started.out()).contains("3 members");
    assertThat(started.err()).contains("# Result: out ");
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

    Started started = program.start(environment, "sh", "-c", "\"$0\" " + args, program.launcher());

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
        program.start(
            Map.of("ETCD_BENCH_ARCHIVE", "off", "ETCD_BENCH_JAVA_OPTS", "-Xlog:gc:stderr"),
            "sh",
            "-c",
            "\"$0\" " + args + " || [ $? = 2 ]",
            program.launcher());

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
        program.start(
            Map.of("ETCD_BENCH_ARCHIVE", "off", variable, option + " -XX:+PrintCommandLineFlags"),
            program.launcher(),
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
        program.start(
            Map.of("JAVA_HOME", otherJava(version).toString()),
            "sh",
            "-c",
            "\"$0\" --version; echo $?",
            program.launcher());

    assertThat(started.out()).isEqualTo("1\n");
    assertThat(started.err()).contains("Java " + major + ";", "17", "JAVA_HOME");
  }

  @Test
  void omitsTheOptionsOfHotSpotOnOpenJ9() throws Exception {
    Path jdk = otherJava("17.0.9");
    Files.createDirectories(jdk.resolve("lib/j9vm"));

    assertThat(program.start(Map.of("JAVA_HOME", jdk.toString())).out())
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
    program.start(
        Map.of(
            "ETCD_BENCH_ARCHIVE",
            "off",
            "ETCD_BENCH_JAVA_OPTS",
            "-Dio.netty.handler.ssl.noOpenSsl=" + unavailable),
        "sh",
        "-c",
        "\"$0\" run --tls \"$@\" || [ $? = 13 ]",
        program.launcher(),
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
