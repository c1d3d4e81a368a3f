package org.etcdbench.jmh.paired;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cluster.grpc.Endpoint;

/** nghttp2's h2load, one thread, posting a gRPC message from a file. */
record H2loadPeer(String name, Path binary, Path scratch) implements Peer {
  static final String NAME = "h2load";

  private static final String BEGINS = "Main benchmark duration is started";
  private static final String ENDS = "Main benchmark duration is over";

  /** h2load closes its connections with one request per client in flight. */
  @Override
  public int abandonedRequests(Cell cell) {
    return cell.load().clients();
  }

  @Override
  public Sample measure(TestBed bed, Cell cell, Lengths lengths)
      throws IOException, InterruptedException {
    Path body = scratch.resolve(cell.asked() + ".bin");
    Files.write(body, GrpcBody.of(cell.asked()));
    long endedBeforeNs = ProcessCpu.ofEndedChildrenNs();
    Process process =
        new ProcessBuilder(command(bed.leader(), cell, lengths, body))
            .redirectErrorStream(true)
            .start();
    StringBuilder printed = new StringBuilder();
    CpuSnapshot begin = null;
    long membersAtEndNs = 0;
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(BEGINS)) {
          begin = CpuSnapshot.take(bed, process.pid());
        } else if (line.startsWith(ENDS)) {
          membersAtEndNs = bed.membersCpuNs();
        }
        printed.append(line).append('\n');
      }
    } finally {
      process.destroy();
    }
    int exit = process.waitFor();
    // use the time of reaped children, since h2load may exit before its output is read
    long clientNs = ProcessCpu.ofEndedChildrenNs() - endedBeforeNs;
    if (exit != 0 || begin == null || membersAtEndNs == 0) {
      throw new IOException("h2load failed, exit code " + exit + ":\n" + printed);
    }
    return sample(begin, new CpuSnapshot(clientNs, membersAtEndNs), printed.toString(), lengths);
  }

  private static Sample sample(CpuSnapshot begin, CpuSnapshot end, String printed, Lengths lengths)
      throws IOException {
    ClientOutput output = ClientOutput.ofH2load(printed);
    double requests = output.okPerSec() * lengths.measured().toMillis() / 1e3;
    return begin.until(end, requests, output.okPerSec(), output.meanNs(), output.failed());
  }

  private List<String> command(Endpoint leader, Cell cell, Lengths lengths, Path body) {
    int conns = cell.load().conns();
    return List.of(
        binary.toString(),
        "-D",
        lengths.measured().toMillis() + "ms",
        "--warm-up-time=" + lengths.warmup().toMillis() + "ms",
        "-t",
        "1",
        "-c",
        Integer.toString(conns),
        "-m",
        Integer.toString(cell.load().clients() / conns),
        "-d",
        body.toString(),
        "-H",
        "content-type: application/grpc",
        "-H",
        "te: trailers",
        leader.uri() + "/etcdserverpb.KV/" + cell.asked().operation().method());
  }
}
