package org.etcdbench.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.TlsChoice;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.run.benchmark.LoadFootprint;

/** Sizes and announces the tests of a run on an existing cluster. */
record ExistingRunPlanner(Planning planning, ExistingMembers cluster) {

  Planned plan(Job job, List<String> otherWarnings, Planned.Body body)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    LoadFootprint footprint = LoadFootprint.of(plan);
    List<ExistingRanges.Sized> ranges =
        planning.options().worker().isEmpty() ? new ExistingRanges(cluster).check(plan) : List.of();
    Duration added =
        ranges.stream()
            .map(ExistingRanges.Sized::time)
            .reduce(addedByDisks(plan).plus(addedByTls(plan)), Duration::plus);
    List<String> notice =
        new ArrayList<>(planning.notice(plan, footprint, loads -> loads.ofRuns(added)));
    if (!ranges.isEmpty()) {
      notice.addAll(1, ranges.stream().map(ExistingRanges.Sized::line).distinct().toList());
    }
    List<String> warnings = new ArrayList<>(otherWarnings);
    List<String> excess = HeavyLoad.inTurn(plan, ranges);
    if (job.gentle() && !notice.isEmpty()) {
      if (excess.isEmpty()) {
        notice.add(0, new LoadNotice(cluster, plan, footprint).gentle());
      } else {
        warnings.add(
            "This is a heavy load despite its low request rate: " + String.join(", ", excess));
      }
    }
    Map<String, Long> rangeBytes = ExistingRanges.responseBytes(ranges);

    return new Planned(
        List.of(job),
        footprint.duration().plus(added.multipliedBy(plan.runs())),
        notice,
        warnings,
        excess,
        (sessions, listener) ->
            body.run(List.of(sessions.get(0).withRangeBytes(rangeBytes)), listener));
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
