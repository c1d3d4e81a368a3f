package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.cli.ProgramCopy.Started;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the launcher's class data sharing archive. */
class LauncherArchiveIT {
  private static final String PREPARING =
      "# Creating a class archive for faster startup (first run only) ...\n";
  private static final String FROM_ARCHIVE = "org.etcdbench.cli.Main source: shared objects file";
  private static final String VERSION = CliRun.run("--version").out();

  @TempDir private Path directory;
  private ProgramCopy program;
  private Path jar;
  private Path archives;

  @BeforeEach
  void copyTheProgram() throws IOException {
    program = new ProgramCopy(directory, "home");
    jar = program.home().resolve("bench-cli/target/bench-cli.jar");
    archives = jar.resolveSibling("archive");
  }

  private boolean usesTheArchive(Map<String, String> environment) throws Exception {
    Path log = directory.resolve("classes");
    Map<String, String> all = new HashMap<>(environment);
    // JVM options are split at spaces
    all.put("ETCD_BENCH_JAVA_OPTS", "-Xlog:class+load:file=" + log);
    program.start(all);
    return Files.readString(log).contains(FROM_ARCHIVE);
  }

  private List<Path> made() {
    return Repo.list(archives).stream()
        .filter(path -> path.toString().matches(".*\\.(jsa|aot)"))
        .toList();
  }

  /** Combines several checks, because creating an archive is slow. */
  @Test
  @QuickSystemTest
  void preparesFasterStartsOnceUsesThemAndTriesAnewWhenAJarIsNewer() throws Exception {
    Started first = program.start();
    assertThat(first.err()).isEqualTo(PREPARING);
    assertThat(first.out()).isEqualTo(VERSION);
    assertThat(made()).hasSize(1);
    assertThat(Repo.names(archives)).noneMatch(name -> name.startsWith("new."));

    usesWhatItPrepared(first.out());
    doesWithoutAnArchiveThatIsNoneAndSaysNothing(first.out());
    triesAnewWhenAJarIsNewer();
  }

  private void usesWhatItPrepared(String version) throws Exception {
    Started second = program.start();
    assertThat(second.err()).isEmpty();
    assertThat(second.out()).isEqualTo(version);
    assertThat(usesTheArchive(Map.of())).isTrue();
    assertThat(usesTheArchive(Map.of("ETCD_BENCH_ARCHIVE", "off"))).isFalse();
  }

  private void doesWithoutAnArchiveThatIsNoneAndSaysNothing(String version) throws Exception {
    Path archive = made().get(0);
    Files.delete(archive);
    Files.writeString(archive, "garbage", StandardOpenOption.CREATE_NEW);

    Started started = program.start();

    assertThat(started.out()).isEqualTo(version);
    assertThat(started.err()).isEmpty();
  }

  /** Forces archive creation to fail, which is faster than letting it succeed. */
  private void triesAnewWhenAJarIsNewer() throws Exception {
    FileTime before = Files.getLastModifiedTime(made().get(0));
    Files.setLastModifiedTime(jar, FileTime.from(before.toInstant().plus(Duration.ofMillis(10))));
    breakTheTrainingRun();

    assertThat(program.start().err()).isEqualTo(PREPARING);

    assertThat(program.start().err()).isEmpty();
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
    program = new ProgramCopy(directory, "home with blanks");

    assertThat(program.start().out()).isEqualTo(VERSION);

    Started second = program.start();
    assertThat(second.out()).isEqualTo(VERSION);
    assertThat(second.err()).isEmpty();
  }

  @Test
  void doesWithoutAnArchiveWhereItCannotBeKept() throws Exception {
    Files.writeString(archives, "in its way");

    Started started = program.start();

    assertThat(started.out()).isEqualTo(VERSION);
    assertThat(started.err()).isEmpty();
  }

  @Test
  @QuickSystemTest
  void triesOnceOnlyWhenJavaCannotMakeOne() throws Exception {
    breakTheTrainingRun();
    assertThat(program.start().err()).isEqualTo(PREPARING);

    Started second = program.start();

    assertThat(second.err()).isEmpty();
    assertThat(second.out()).isEqualTo(VERSION);
  }
}
