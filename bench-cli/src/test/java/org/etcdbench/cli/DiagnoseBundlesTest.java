package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.DiagnoseCommandTest.json;
import static org.etcdbench.cli.DiagnoseEvidenceTest.findings;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiagnoseBundlesTest {
  private static final byte[] ALARM = "memberID:7 alarm:NOSPACE\n".getBytes(StandardCharsets.UTF_8);
  private static final String FOUND = "critical quota member 7";

  @TempDir private Path directory;

  private String file(String name, byte[] content) throws IOException {
    return Files.write(directory.resolve(name), content).toString();
  }

  @Test
  void readsArchivesWithinArchivesUpToTheLimitWithoutUnpackingThem() throws IOException {
    byte[] inner = Archives.tarGz(Map.of("../alarms.txt.gz", Archives.gzip(ALARM)));
    byte[] three = Archives.zip(Map.of("node.zip", Archives.zip(Map.of("etcd.tgz", inner))));

    assertThat(findings(json(file("three.zip", three)))).containsExactly(FOUND);
    assertThat(Repo.list(directory)).hasSize(1);
    assertThat(
            CliRun.runBare("diagnose", file("four.zip", Archives.zip(Map.of("three.zip", three))))
                .endsWith(ExitCode.USAGE)
                .err())
        .contains("3 deep");
  }

  @Test
  void refusesAnArchiveFromTheHeaderOfAFileThatIsTooLarge() throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry("huge.log");
    entry.setSize(17L << 30);
    byte[] header = new byte[512];
    entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding(StandardCharsets.UTF_8), true);

    assertThat(CliRun.runBare("diagnose", file("huge.tar", header)).endsWith(ExitCode.USAGE).err())
        .contains("16.0 GiB");
  }

  @Test
  void anArchiveThatIsCutAnywhereIsNeverComplete() throws IOException {
    Random random = new Random(98);
    byte[] noise = new byte[20_000];
    random.nextBytes(noise);
    Map<String, byte[]> files =
        new TreeMap<>(Map.of("a.txt", ALARM, "b.bin", noise, "c.bin", noise));
    for (byte[] whole : List.of(Archives.tarGz(files), Archives.zip(files))) {
      for (int i = 0; i < 10; i++) {
        byte[] cut = Arrays.copyOf(whole, 1 + random.nextInt(noise.length));

        CliRun run = CliRun.runBare("diagnose", "-o", "json", file("cut", cut));

        assertThat(run.code()).isIn(ExitCode.OK, ExitCode.USAGE);
        assertThat(run.out() + run.err()).as("%s bytes", cut.length).contains("truncated");
      }
    }
  }

  @Test
  void readsATarWithoutASignature() throws IOException {
    Path tar = Repo.root().resolve("bench-cli/src/test/resources/evidence/v7.tar.gz");

    assertThat(findings(json(tar.toString()))).containsExactly(FOUND);
  }

  /** GNU tar wrote these. The sparse file has 20 GiB. */
  @ParameterizedTest
  @ValueSource(strings = {"sparse-gnu", "sparse-pax"})
  void advisesUnpackingAValidTarThatCannotBeRead(String name) throws IOException {
    Path tar = Repo.root().resolve("bench-cli/src/test/resources/evidence/" + name + ".tar.gz");

    JsonNode json = json(file("alarms", ALARM), tar.toString());

    assertThat(findings(json)).containsExactly(FOUND);
    assertThat(json.path("notChecked").findValuesAsText("how"))
        .anyMatch(how -> how.contains("sparse") && how.contains("unpack"))
        .noneMatch(how -> how.contains("truncated"));
  }

  @ParameterizedTest
  @ValueSource(bytes = {12, 14, 20, 93, 95, 98, 120})
  void advisesUnpackingAStreamedZipWithAnUnknownCompression(byte method) throws IOException {
    byte[] zip = Archives.zip(Map.of("alarms", ALARM));
    // the method in the first entry's header
    zip[8] = method;

    assertThat(CliRun.runBare("diagnose", file("a.zip", zip)).endsWith(ExitCode.USAGE).err())
        .contains("unknown compression");
  }

  @Test
  void aBundledFileThatCannotBeReadIsNotCheckedAndTheRestIsJudged() throws IOException {
    file("alarms", ALARM);
    file(
        "status.json",
        "[{\"Endpoint\":\"a\",\"Status\":{\"dbSize\":".getBytes(StandardCharsets.UTF_8));
    file("system.journal", "LPKSHHRH".getBytes(StandardCharsets.UTF_8));

    JsonNode json = json(directory.toString());

    assertThat(findings(json)).containsExactly(FOUND);
    assertThat(String.join(" ", json.path("notChecked").findValuesAsText("what")))
        .contains("status.json", "system.journal");
  }

  @Test
  void aLinkedFileIsReadOnceAndALoopOfDirectoriesIsNotFollowed() throws IOException {
    Files.createSymbolicLink(directory.resolve("a-link"), Path.of(file("alarms", ALARM)));
    Files.createSymbolicLink(directory.resolve("loop"), directory);
    Files.createSymbolicLink(directory.resolve("broken"), directory.resolve("absent"));

    assertThat(json(directory.toString()).path("inputs"))
        .singleElement()
        .asString()
        .contains("/alarms ");
  }

  @Test
  void logsRefusesAnArchiveInsteadOfMixingItsFiles() throws IOException {
    byte[] log = LogsCommandTest.PASTED.getBytes(StandardCharsets.UTF_8);

    assertThat(
            CliRun.runBare("logs", file("logs.tgz", Archives.tarGz(Map.of("m1.log", log))))
                .endsWith(ExitCode.USAGE)
                .err())
        .contains("diagnose");
  }
}
