package org.etcdbench.dist;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the unpacked release archive outside a checkout. */
@QuickSystemTest
class ArchiveIT {
  @TempDir private static Path directory;

  private static String sh(String script) throws Exception {
    // let the shell create the name, since this JVM may lack a UTF-8 locale
    ProcessBuilder builder =
        new ProcessBuilder(
                "bash",
                "-ec",
                "home=$PWD/$(printf 'my b\\303\\244nch'); PATH=$PWD/bin:$PATH; " + script)
            .directory(directory.toFile())
            .redirectErrorStream(true);
    builder.environment().put("TARGET", Path.of("target").toAbsolutePath().toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("ETCD_BENCH_CACHE", directory.resolve("cache").toString());
    builder.environment().put("ETCD_BENCH_ETCD", EtcdForTests.any().path().toString());
    Process process = builder.start();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(printed).isZero();
    return printed;
  }

  @BeforeAll
  static void unpack() throws Exception {
    sh(
        """
     mkdir "$home" bin
     tar -xzf "$(ls -t "$TARGET"/*.tar.gz | grep -v -m 1 containers)" -C "$home" --strip-components 1
     ln -s "$home/etcd-bench" bin
     """);
  }

  @Test
  void measuresOverTlsWithBothDriversAndWritesNothingWhereItIsInstalled() throws Exception {
    String printed =
        sh(
            """
     etcd-bench run watch --tls --auth --driver lean,jetcd -p members=1 -p watchers=1 -p conns=1 \\
       -p generator-warmup=0s -p warmup.iterations=0 -p measurement.time=1s || [ $? = 13 ]
     test -z "$(find "$home" -newer bin)"
     """);

    assertThat(printed)
        .contains("jetcd compared with lean", "Details: etcd-bench report")
        .doesNotContain("errors", "NoClassDef");
    assertThat(ResultStore.load(directory.resolve("results/latest")).scenarios())
        .allSatisfy(BusyMachine::isTheOnlyExcuseOf);
  }

  @Test
  void cronCanExecuteTheNightlyScript() throws Exception {
    assertThat(sh("stat -c %a \"$home/docs/nightly/nightly.sh\"")).isEqualTo("755\n");
  }

  @Test
  void hasTheChangelog() throws Exception {
    assertThat(sh("cat \"$home/CHANGELOG.md\"")).startsWith("# Changelog\n");
  }

  @Test
  void takesLessThanFortyMegabytes() throws Exception {
    assertThat(Long.parseLong(sh("du -sb \"$home\" | cut -f 1").strip())).isLessThan(40_000_000);
  }

  @ParameterizedTest
  @CsvSource({"program, COPYRIGHT", "containers, COPYRIGHT-containers"})
  void theCopyrightFileNamesEachBundledLibraryAndNoOther(String archive, String file)
      throws Exception {
    String inArchive = "cd \"$TARGET/" + archive + "\"; ";
    // the shell expands each pattern to the jars that it matches, or leaves it as it is
    String named = sh(inArchive + "printf '%s\\n' $(grep -o 'lib/.*\\*$' " + file + ")");

    assertThat(named.lines())
        .containsExactlyInAnyOrderElementsOf(sh(inArchive + "ls -d lib/*").lines().toList());
  }

  @Test
  void everyLinkInTheManualLeadsToAPackagedFile() throws Exception {
    String broken =
        sh(
            """
     cd "$home"
     grep -roP --include='*.md' '\\]\\(\\K(?![a-z]+://)[^)#]+' . >../links
     while IFS=: read -r page target; do
       [ -e "${page%/*}/$target" ] || echo "$page: $target"
     done <../links
     """);

    assertThat(broken).isEmpty();
  }

  @Test
  void saysWhereTheModuleForContainersIs() throws Exception {
    assertThat(sh("etcd-bench run quick --cluster docker || [ $? = 2 ]"))
        .contains("-containers.tar.gz");
  }

  @Test
  void theJarAloneKnowsItsProfiles() throws Exception {
    assertThat(
            sh(
                "\"$JAVA_HOME/bin/java\" -jar \"$TARGET/program/bench-cli.jar\" run quick --dry-run"))
        .contains("put");
  }

  @Test
  void bashCompletesOptionsAndEachHasItsManPage() throws Exception {
    assertThat(
            sh(
                """
     set +e; . "$home/completion/etcd-bench.bash"
     COMP_LINE='etcd-bench run --prom' COMP_WORDS=(etcd-bench run --prom) COMP_CWORD=2
     _complete_etcd-bench 2>/dev/null; echo "${COMPREPLY[@]}"
     """))
        .isEqualTo("--prometheus\n");
    assertThat(sh("cat \"$home/man/man1/etcd-bench-run.1\""))
        .contains("\\-\\-prometheus", ".SH EXAMPLES");
  }

  /** Otherwise, library users would get the older versions that jetcd declares. */
  @Test
  void theLibraryNamesEachJarOfGrpcItself() throws Exception {
    String pom = Files.readString(Path.of("../bench-bom/grpc/pom.xml"));

    assertThat(sh("ls \"$home/lib\"").lines().filter(jar -> jar.startsWith("grpc-")))
        .isNotEmpty()
        .allMatch(jar -> pom.contains(">" + jar.replaceFirst("-\\d+\\..*", "") + "<"));
  }

  /** Otherwise, library users would get several versions of Netty. */
  @ParameterizedTest
  @CsvSource({"jetcd,jetcd-core", "vertx,vertx-core", "grpc,grpc-netty"})
  void theLibraryTakesNettyOnlyFromNettysOwnModules(String pom, String artifact) throws Exception {
    String text = Files.readString(Path.of("../bench-bom", pom, "pom.xml"));
    String rest = text.substring(text.indexOf("<artifactId>" + artifact + "<"));

    assertThat(rest.substring(0, rest.indexOf("</dependency>")))
        .containsIgnoringWhitespaces(
            "<exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion>");
  }
}
