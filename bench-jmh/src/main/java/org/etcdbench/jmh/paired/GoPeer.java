package org.etcdbench.jmh.paired;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.jmh.Scenarios;

/**
 * etcd's benchmark tool. It supports neither a duration nor a warm-up, so its request count is
 * sized to last as long as the other clients' warm-up and measurement together.
 */
final class GoPeer implements Peer {
  private static final int FIRST_GUESS = 3_000;

  private final Path binary;
  private final Map<Cell, Double> lastPerSec = new HashMap<>();

  GoPeer(Path binary) {
    this.binary = binary;
  }

  @Override
  public String name() {
    return "go";
  }

  @Override
  public Sample measure(TestBed bed, Cell cell, Lengths lengths)
      throws IOException, InterruptedException {
    Double perSec = lastPerSec.get(cell);
    if (perSec == null) {
      long guess = Math.max(FIRST_GUESS, 10L * cell.load().clients());
      perSec = run(bed, cell, guess).okPerSec();
    }
    long total = Math.max(cell.load().clients(), (long) (perSec * lengths.both().toMillis() / 1e3));
    Sample sample = run(bed, cell, total);
    lastPerSec.put(cell, sample.okPerSec());
    return sample;
  }

  private Sample run(TestBed bed, Cell cell, long total) throws IOException, InterruptedException {
    CpuSnapshot begin = new CpuSnapshot(ProcessCpu.ofEndedChildrenNs(), bed.membersCpuNs());
    Process process =
        new ProcessBuilder(command(bed, cell, total)).redirectErrorStream(true).start();
    String printed;
    try {
      printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } finally {
      process.destroy();
    }
    int exit = process.waitFor();
    if (exit != 0) {
      throw new IOException(binary + " failed, exit code " + exit + ":\n" + printed);
    }
    ClientOutput output = ClientOutput.ofGo(printed);
    CpuSnapshot end = new CpuSnapshot(ProcessCpu.ofEndedChildrenNs(), bed.membersCpuNs());
    return begin.until(end, (double) total, output.okPerSec(), output.meanNs(), output.failed());
  }

  private List<String> command(TestBed bed, Cell cell, long total) throws IOException {
    if (cell.asked().operation() == Operation.TXN) {
      throw new IOException("etcd's benchmark tool cannot send this transaction; exclude the tool");
    }
    List<String> command = new ArrayList<>();
    command.add(binary.toString());
    command.add("--endpoints=" + bed.leader().uri().getAuthority());
    command.add("--conns=" + cell.load().conns());
    command.add("--clients=" + cell.load().clients());
    command.add("--precise");
    if (cell.asked().operation() == Operation.PUT) {
      command.add("put");
      command.add("--key-size=" + Scenarios.KEY_BYTES);
      command.add("--val-size=" + Scenarios.VALUE_BYTES);
      command.add("--key-space-size=" + TestBed.KEY_SPACE);
    } else {
      command.add("range");
      command.add(
          new String(TestBed.workload(cell.asked()).keys().key(0), StandardCharsets.US_ASCII));
      boolean serializable = cell.asked().consistency() == Consistency.SERIALIZABLE;
      command.add("--consistency=" + (serializable ? "s" : "l"));
    }
    command.add("--total=" + total);
    return command;
  }
}
