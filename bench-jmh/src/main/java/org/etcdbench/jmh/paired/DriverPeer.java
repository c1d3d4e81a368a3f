package org.etcdbench.jmh.paired;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.jmh.Asked;
import org.etcdbench.jmh.Jvm;

/**
 * An etcd-bench driver in its own JVM. The process lasts for all rounds, so its code stays
 * compiled, and other drivers cannot pollute its call-site profiles.
 */
final class DriverPeer implements Peer {
  /** Warm-up ends when consecutive windows differ by at most this fraction in CPU per request. */
  private static final double STEADY = 0.05;

  private static final int MAX_WINDOWS = 10;
  private static final Lengths WINDOW = new Lengths(Duration.ZERO, Duration.ofSeconds(2));

  private final DriverKind kind;
  private final Process process;
  private final BufferedReader in;
  private final PrintWriter out;

  private DriverPeer(DriverKind kind, Process process) {
    this.kind = kind;
    this.process = process;
    this.in = process.inputReader();
    this.out = new PrintWriter(process.outputWriter(), true);
  }

  /** Starts the driver's process. */
  static DriverPeer start(DriverKind kind) throws IOException {
    return new DriverPeer(
        kind,
        new ProcessBuilder(Jvm.command(Generator.class, kind.label()))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start());
  }

  @Override
  public String name() {
    return kind.label();
  }

  @Override
  public void prepare(TestBed bed) throws IOException {
    for (Asked asked : Asked.values()) {
      double beforeNs = Double.NaN;
      for (int i = 0; i < MAX_WINDOWS; i++) {
        double nowNs = measure(bed, Cell.of(asked, 100, 100), WINDOW).clientCpuNs();
        if (Math.abs(nowNs / beforeNs - 1) <= STEADY) {
          break;
        }
        beforeNs = nowNs;
      }
    }
  }

  @Override
  public Sample measure(TestBed bed, Cell cell, Lengths lengths) throws IOException {
    return measure(bed, cell, lengths, 1).get(0).sample();
  }

  /** An iteration's completed request count and measurements. */
  record Iteration(long requests, Sample sample) {}

  /** Measures iterations one after the other. */
  List<Iteration> measure(TestBed bed, Cell cell, Lengths lengths, int count) throws IOException {
    out.println(new MeasureRequest(bed.endpoints(), cell, lengths, count).toLine());
    List<CpuSnapshot> begins = new ArrayList<>();
    List<CpuSnapshot> ends = new ArrayList<>();
    List<Iteration> iterations = new ArrayList<>();
    while (iterations.size() < count) {
      String line = in.readLine();
      if (line == null) {
        throw new IOException("the process of " + name() + " exited; see its output above");
      }
      switch (line) {
        case Generator.BEGINS -> begins.add(CpuSnapshot.take(bed, process.pid()));
        case Generator.ENDS -> ends.add(CpuSnapshot.take(bed, process.pid()));
        default -> {
          int at = iterations.size();
          iterations.add(
              iteration(cell, begins.get(at), ends.get(at), MeasureResponse.parse(line)));
        }
      }
    }
    return iterations;
  }

  /**
   * The CPU readings also cover one request per client before the window opens, and the requests in
   * flight when it closes.
   */
  private static Iteration iteration(
      Cell cell, CpuSnapshot begin, CpuSnapshot end, MeasureResponse answer) {
    return new Iteration(
        answer.requests(),
        begin.until(
            end,
            answer.requests() + 2.0 * cell.load().clients() - 1,
            answer.okPerSec(),
            answer.meanNs(),
            answer.failed()));
  }

  @Override
  public void close() {
    // closing stdin stops the process; destroy it in case it hangs
    out.close();
    process.destroy();
  }
}
