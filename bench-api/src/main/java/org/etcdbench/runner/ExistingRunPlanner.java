package org.etcdbench.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.TlsChoice;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.run.benchmark.LoadFootprint;

/** Sizes and announces the tests of a run on an existing cluster. */
record ExistingRunPlanner(Planning planning, ExistingMembers cluster) {

  Planned plan(Job job, List<String> otherWarnings, Planned.Body body)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    LoadFootprint footprint = LoadFootprint.of(plan);
    List<RangeSize> ranges =
        planning.options().worker().isEmpty()
            ? new ExistingRanges(cluster).check(plan, false)
            : List.of();
    Duration added =
        ranges.stream()
            .map(RangeSize::time)
            .reduce(addedByDisks(plan).plus(addedByTls(plan)), Duration::plus);
    List<String> notice =
        new ArrayList<>(planning.notice(plan, footprint, loads -> loads.ofRuns(added)));
    if (!ranges.isEmpty()) {
      notice.addAll(1, RangeSize.lines(ranges));
    }
    List<String> warnings = new ArrayList<>(otherWarnings);
    List<Excess> excess = HeavyLoad.inTurn(plan, ranges);
    if (job.gentle() && !notice.isEmpty()) {
      if (excess.isEmpty()) {
        notice.add(0, new LoadNotice(cluster, plan, footprint).gentle());
      } else {
        warnings.add("This is a heavy load despite its low request rate: " + Excess.list(excess));
      }
    }
    return new Planned(
        List.of(job),
        footprint.duration().plus(added.multipliedBy(plan.runs())),
        notice,
        warnings,
        excess,
        new WithRanges(cluster, plan, ranges, body));
  }

  /** Gives the sizes of the responses to the load generator. */
  private record WithRanges(
      ExistingMembers cluster, Plan plan, List<RangeSize> ranges, Planned.Body body)
      implements Planned.Body {
    @Override
    public Planned.Body afterConsent(RunnerListener listener)
        throws ClusterException, InterruptedException {
      if (ranges.stream().noneMatch(RangeSize::deferred)) {
        return this;
      }
      listener.progress("Measuring the existing keys that the load will read ...");
      List<RangeSize> measured = new ExistingRanges(cluster).check(plan, true);
      List<String> announced = RangeSize.lines(ranges);
      RangeSize.lines(measured).stream()
          .filter(line -> !announced.contains(line))
          .forEach(listener::progress);
      return new WithRanges(cluster, plan, measured, body);
    }

    @Override
    public List<Benchmark.End> run(List<Session> sessions, RunnerListener listener) {
      return body.run(
          List.of(sessions.get(0).withRangeBytes(RangeSize.responseBytes(ranges))), listener);
    }
  }

  /** How much longer each repetition takes because the cluster's disks are slow. */
  private Duration addedByDisks(Plan plan) throws InterruptedException {
    boolean matters = !Estimate.addedBySyncs(plan, Duration.ofSeconds(1)).isZero();
    return matters
        ? Estimate.addedBySyncs(plan, cluster.typicalSync(cluster.pages(plan)))
        : Duration.ZERO;
  }

  /** How much longer each repetition takes because the cluster uses TLS. */
  private Duration addedByTls(Plan plan) {
    List<Endpoint> members = cluster.urls().stream().map(Endpoint::of).toList();
    return members.stream().anyMatch(Endpoint::secured)
        ? Estimate.addedByTls(
            plan, TlsChoice.ofExisting(cluster.access().tls(), members).provider())
        : Duration.ZERO;
  }
}
