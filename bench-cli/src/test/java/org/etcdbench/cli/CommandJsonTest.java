package org.etcdbench.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.SetupSamples;
import org.etcdbench.testing.contract.JsonContract;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The JSON of the commands that need no members, from inputs that produce every optional field.
 * {@code MeasuringJsonTest} and {@code FileFormatsTest} have the others.
 */
class CommandJsonTest {
  private static final String STORED =
      "bench-model/src/test/resources/org/etcdbench/core/result/store/";
  private static final String REFERENCE = "results/reference/20270105T195943Z-cluster-size";
  private static final String OTHERS = "Other commands as JSON";
  private static final String LOGS = "diagnose and logs as JSON";

  @TempDir private Path directory;

  /** A copy, because commands write a cache beside a result. */
  private String copyOf(String result) throws IOException {
    Path copy = Files.createTempDirectory(directory, "result");
    Files.copy(Repo.root().resolve(result).resolve("run.json"), copy.resolve("run.json"));
    return copy.toString();
  }

  private static String path(String file) {
    return Repo.root().resolve(file).toString();
  }

  private static String json(String... args) {
    return CliRun.runBare(
            Stream.concat(Stream.of(args), Stream.of("-o", "json")).toArray(String[]::new))
        .out();
  }

  @Test
  void predictKeepsItsFields() throws IOException {
    new JsonContract("predict", "predict as JSON")
        .requireMetBy(json("predict", copyOf(REFERENCE), "--members", "5,7", "--slo", "p99<1s"));
  }

  @Test
  void compareKeepsItsFields() throws IOException {
    String capacity = STORED + "e668f1c/capacity";
    Path twoSizes = Repo.root().resolve("docs/examples/hand-made-table.md");
    Path oneSize =
        Files.writeString(
            directory.resolve("one-size.csv"),
            "members,operation,target,clients,qps\n3,put,leader,100,900");

    new JsonContract("compare", "comparison.json")
        .requireMetBy(
            json("compare", copyOf(REFERENCE)),
            json("compare", copyOf(REFERENCE), "--by", "consistency"),
            json("compare", imported(twoSizes), copyOf(REFERENCE)),
            json("compare", imported(oneSize), copyOf(REFERENCE)),
            json("compare", copyOf(capacity), copyOf(capacity)),
            json("compare", withFlag("2026-01-01", "--a"), withFlag("2026-01-02", "--b")));
  }

  private String imported(Path table) throws IOException {
    Path out = Files.createTempDirectory(directory, "imported");
    CliRun.runBare("import", table.toString(), "--out", out.toString()).endsWith(ExitCode.OK);
    return Repo.list(out).get(0).toString();
  }

  private String withFlag(String day, String flag) throws IOException {
    BenchResult result =
        SetupSamples.local(SetupSamples.USUAL_MS).withSetup(SetupSamples.flags(flag));
    return KeptResults.keep(directory, day + "T00:00:00Z", result).toString();
  }

  @Test
  void logsKeepsItsFields() throws IOException {
    new JsonContract("logs", LOGS)
        .requireMetBy(
            json("logs", path("docs/examples/large-lists.log")),
            json(
                "logs",
                path("bench-core/src/test/resources/org/etcdbench/core/observe/log/etcd-3.5.log")),
            json("logs", path("bench-cli/src/test/resources/faults/3.5/authentication.log")),
            json("logs", path("bench-cli/src/test/resources/recorded/3.6.14/quota-active.log")),
            json("logs", path("docs/examples/crash.log")));
  }

  @Test
  void diagnoseKeepsItsFields() throws IOException {
    Path unusual =
        Files.writeString(
            directory.resolve("etcd.log"),
            "{\"level\":\"error\",\"ts\":\"2026-01-31T12:00:00.000Z\",\"caller\":\"etcdserver/server.go:1\",\"msg\":\"something new\"}\n");
    Path empty = Files.createFile(directory.resolve("empty.txt"));

    new JsonContract("diagnose", LOGS)
        .requireMetBy(
            json("diagnose", path("docs/examples/endpoint-status.txt")),
            json(
                "diagnose",
                Fixtures.snapshot("snapshot.db", directory),
                Fixtures.snapshot("full.db", directory)),
            json("diagnose", unusual.toString(), empty.toString()));
  }

  @Test
  void profilesKeepsItsFields() throws IOException {
    new JsonContract("profiles", OTHERS).requireMetBy(json("profiles"));
  }

  @Test
  void clusterDownKeepsItsFields() throws IOException {
    new JsonContract("cluster-down", OTHERS)
        .requireMetBy(json("cluster", "down", "--name", "none"));
  }
}
