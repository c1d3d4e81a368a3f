package org.etcdbench.core.verdict;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.PriorityQueue;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Rate;
import org.jspecify.annotations.Nullable;

/**
 * Simulates 4 s on members that share the generator's machine, with one standstill in the middle.
 *
 * @param cause what stood still
 */
public record OnePause(Cause cause, long lengthMs) {
  private static final long MS = 1_000_000;
  private static final long WINDOW_NS = 4000 * MS;
  private static final long FROM_NS = 2003 * MS;

  /** The generator notices only the first two. */
  public enum Cause {
    COLLECTION,
    SIGNAL,
    CLUSTER
  }

  /** 500 requests per second, which take 1.5 ms each. */
  public ScenarioResult open(int slots) {
    return open(slots, 0);
  }

  /** Like {@link #open(int)}, but a request that is sent late takes this much longer. */
  ScenarioResult open(int slots, long burstMs) {
    PriorityQueue<Long> freeNs = new PriorityQueue<>(Collections.nCopies(slots, 0L));
    List<Times> requests = new ArrayList<>();
    long waited = 0;
    for (long dueNs = 0; dueNs < WINDOW_NS; dueNs += 2 * MS) {
      long readyNs = cause == Cause.CLUSTER ? dueNs : resumed(dueNs);
      long sentNs = Math.max(readyNs, freeNs.remove());
      long doneNs = resumed(sentNs + 3 * MS / 2 + (sentNs > dueNs ? burstMs * MS : 0));
      waited += sentNs > readyNs ? 1 : 0;
      freeNs.add(doneNs);
      requests.add(new Times(doneNs - dueNs, doneNs - sentNs));
    }
    return judged(
        new OpenLoad(1, new Rate.Constant(500), Arrival.CONSTANT, slots),
        requests,
        ResultParts.schedule(requests.size(), requests.size(), 0, 0, waited, 0));
  }

  /** 100 clients, whose requests take 10 ms each. */
  public ScenarioResult closed() {
    List<Times> requests = new ArrayList<>();
    long sentNs = 0;
    while (sentNs < WINDOW_NS) {
      long tookNs = resumed(sentNs + 10 * MS) - sentNs;
      requests.addAll(Collections.nCopies(100, new Times(tookNs, tookNs)));
      sentNs += tookNs;
    }
    return judged(new ClosedLoad(1, 100), requests, null);
  }

  private record Times(long responseNs, long serviceNs) {}

  private long resumed(long atNs) {
    return atNs < FROM_NS ? atNs : Math.max(atNs, FROM_NS + lengthMs * MS);
  }

  private ScenarioResult judged(
      Load load, List<Times> requests, @Nullable ScheduleResult schedule) {
    OutcomeResult ok =
        new OutcomeResult(
            Outcome.OK,
            latency(requests, Times::responseNs),
            latency(requests, Times::serviceNs),
            latency(requests, one -> one.responseNs() - one.serviceNs()));
    IterationResult window =
        ResultParts.iteration(WINDOW_NS, List.of(ok))
            .with(
                IterationResult::generator,
                ResultParts.generator(WINDOW_NS, 0, 0, ok.count(), null, schedule))
            .build();
    RunResult run =
        ResultParts.run(List.of(window))
            .with(
                RunResult::observed,
                ResultParts.observations(List.of())
                    .with(Observations::pauses, sampled())
                    .with(Observations::membersHere, List.of("m1"))
                    .build())
            .with(RunResult::findings, List.of(ResultSamples.SHARED_HOST))
            .build();
    Iterations timed = new Iterations(1, new IterationLength.Time(Duration.ofNanos(WINDOW_NS)));
    return new Judge(0, false).judge(ResultSamples.put(3).with(load, timed, timed), List.of(run));
  }

  private GeneratorPauses sampled() {
    long[] lateNs =
        LongStream.range(0, 400)
            .map(i -> cause == Cause.CLUSTER ? 0 : resumed(i * 10 * MS) - i * 10 * MS)
            .sorted()
            .toArray();
    LongUnaryOperator over = ms -> LongStream.of(lateNs).filter(ns -> ns >= ms * MS).count();
    return new GeneratorPauses(
        WINDOW_NS,
        cause == Cause.COLLECTION
            ? List.of(new GeneratorPauses.Collector("Copy", 1, lengthMs * MS, lengthMs * MS))
            : List.of(),
        new GeneratorPauses.Hiccups(
            400,
            lateNs[399],
            lateNs[395],
            lateNs[399],
            over.applyAsLong(1),
            over.applyAsLong(10),
            over.applyAsLong(100)));
  }

  private static Latency latency(List<Times> requests, ToLongFunction<Times> of) {
    Histogram histogram = Latency.newHistogram();
    requests.stream().mapToLong(of).forEach(histogram::recordValue);
    LongSummaryStatistics all = requests.stream().mapToLong(of).summaryStatistics();
    return Latency.of(histogram, all.getSum(), all.getMin(), all.getMax());
  }
}
