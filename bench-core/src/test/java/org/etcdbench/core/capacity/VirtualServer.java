package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.etcdbench.core.scenario.Operation;

/** An M/M/1 queue in virtual time, whose capacity for p99 &lt; L is μ − ln 100 ÷ L. */
final class VirtualServer {
  private static final double FEW_PER_SEC = 50;

  private final SplittableRandom random;
  private final double servicePerSec;
  private final double secondsBetweenStalls;
  private final double slowSeconds;
  private double now;
  private double freeAt;
  private double nextStall;
  private double slowUntil;

  /**
   * Creates a server.
   *
   * @param secondsBetweenStalls the mean time between stalls of 30 to 150 ms; infinite for none
   * @param slowSeconds how long the server runs at half speed after an overload
   */
  VirtualServer(long seed, double servicePerSec, double secondsBetweenStalls, double slowSeconds) {
    this.random = new SplittableRandom(seed);
    this.servicePerSec = servicePerSec;
    this.secondsBetweenStalls = secondsBetweenStalls;
    this.slowSeconds = slowSeconds;
    this.nextStall = exponential(secondsBetweenStalls);
  }

  private double exponential(double mean) {
    return -Math.log(1 - random.nextDouble()) * mean;
  }

  /** Simulates a trial, and drops the queue at its end. */
  Trial run(Proposal proposal, List<Criterion> criteria) {
    RequestTally tally = new RequestTally(criteria, proposal.longest());
    TrialRule rule = new TrialRule(proposal.atLeast());
    double began = now;
    double end = began + proposal.longest().toNanos() / 1e9;
    double look = began + 1;
    double arrival = began;
    Optional<TrialRule.Decision> decision = Optional.empty();
    while (decision.isEmpty() && look <= end) {
      arrival += exponential(1 / proposal.perSec());
      while (arrival > look && decision.isEmpty() && look <= end) {
        decision = rule.decide(tally, Math.round((look - began) * 1e9));
        now = look;
        look += 1;
      }
      long dueNs = Math.round((arrival - began) * 1e9);
      tally.due(dueNs);
      tally.ended(Operation.PUT, dueNs, true, Math.round((serve(arrival) - arrival) * 1e9));
    }
    long lastedNs = Math.round((now - began) * 1e9);
    boolean overloaded = decision.filter(TrialRule.Decision::overloaded).isPresent();
    if (overloaded) {
      slowUntil = now + slowSeconds;
    }
    freeAt = now;
    return new Trial(proposal.perSec(), overloaded, tally.lateness(lastedNs), null);
  }

  private double serve(double arrival) {
    double start = Math.max(arrival, freeAt);
    while (start >= nextStall) {
      start = Math.max(start, nextStall + 0.03 + 0.12 * random.nextDouble());
      nextStall += exponential(secondsBetweenStalls);
    }
    double mean = (start < slowUntil ? 2 : 1) / servicePerSec;
    freeAt = start + exponential(mean);
    return freeAt;
  }

  /** Simulates the recovery probe until latency is normal. */
  void recover(Duration usual) {
    Recovery recovery = new Recovery(usual);
    boolean recovered = false;
    for (int i = 0; i < Recovery.LIMIT.toSeconds() && !recovered; i++) {
      recovered = recovery.after(median());
    }
  }

  /** Median response time of a second with few requests. */
  Duration median() {
    double end = now + 1;
    List<Double> responses = new ArrayList<>();
    for (double at = now; at < end; at += exponential(1 / FEW_PER_SEC)) {
      responses.add(serve(at) - at);
    }
    now = end;
    Collections.sort(responses);
    return Duration.ofNanos(Math.round(responses.get(responses.size() / 2) * 1e9));
  }

  /** Returns the elapsed virtual time. */
  Duration elapsed() {
    return Duration.ofNanos(Math.round(now * 1e9));
  }
}
