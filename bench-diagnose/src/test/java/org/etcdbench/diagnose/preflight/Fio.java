package org.etcdbench.diagnose.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs fio, the disk benchmark that the etcd documentation recommends. */
record Fio(Path program) {

  /** The sync statistics that fio reports. */
  record Syncs(int count, long p50Ns, long p99Ns) {}

  /** Runs fio with the options recommended for etcd. */
  Syncs measure(Path directory) throws IOException, InterruptedException {
    Path output = directory.resolve("fio.json");
    Process process =
        new ProcessBuilder(
                program.toString(),
                "--rw=write",
                "--ioengine=sync",
                "--fdatasync=1",
                "--directory=" + directory,
                "--size=22m",
                "--bs=2300",
                "--name=mytest",
                "--output-format=json")
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (process.waitFor() != 0) {
      throw new IOException("fio failed: " + Files.readString(output));
    }
    JsonNode syncs = new ObjectMapper().readTree(output.toFile()).at("/jobs/0/sync/lat_ns");
    return new Syncs(
        syncs.path("N").intValue(),
        syncs.path("percentile").path("50.000000").longValue(),
        syncs.path("percentile").path("99.000000").longValue());
  }
}
