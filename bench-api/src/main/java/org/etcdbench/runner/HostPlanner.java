package org.etcdbench.runner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.ssh.SshSettings;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.util.Units;

/** Adapts a plan to members on the user's hosts, and refuses what hosts cannot do. */
record HostPlanner(Site.Hosts site) {
  Plan adapt(Plan plan) {
    if (plan.drivers().contains(DriverKind.LOOPBACK)) {
      throw new RunRefusedException(
          "the loopback driver sends no requests to etcd, so it needs no hosts");
    }
    if (!plan.machine().peerDelay().none()) {
      throw new RunRefusedException(
          "peer-delay applies only to local members, because hosts use their real network; set -p peer-delay=0ms");
    }
    if (plan.machine().cpus() instanceof CpuShare.Cpus) {
      throw new RunRefusedException(
          "member-cpus cannot limit members on hosts, because each has its whole host; set -p member-cpus=shared");
    }
    Optional<String> refusal = plan.machine().whatIf().refusalElsewhere();
    if (refusal.isPresent()) {
      throw new RunRefusedException(refusal.get());
    }
    for (DisturbEvent event : events(plan).toList()) {
      if (event.action() == Action.CUT_OFF || event.action() == Action.RECONNECT) {
        throw new RunRefusedException(
            "event "
                + event.text()
                + ": the network between hosts cannot be cut without root; use pause and resume, or local members");
      }
    }
    int listed = site.ssh().hosts().size();
    int needed = DisturbPlanner.cpuDemand(plan).largest();
    if (needed > listed) {
      throw new RunRefusedException(
          (needed > Collections.max(plan.sizes())
                  ? "the events grow the cluster to " + needed + " members, which need "
                  : needed + " members need ")
              + needed
              + " hosts, but only "
              + listed
              + (listed == 1 ? " is" : " are")
              + " listed ("
              + site.ssh().names()
              + "); add hosts"
              + smallerSizesAdvice(plan.sizes(), needed - listed));
    }
    return plan.onHosts(site.security());
  }

  /** Keeps the sizes that fit, and replaces the others with the largest odd size that does. */
  private static String smallerSizesAdvice(List<Integer> sizes, int missingHosts) {
    int limit = Collections.max(sizes) - missingHosts;
    if (limit < 1) {
      return "";
    }
    int largestOdd = limit % 2 == 0 ? limit - 1 : limit;
    SortedSet<Integer> fitting = new TreeSet<>();
    sizes.forEach(size -> fitting.add(size <= limit ? size : largestOdd));
    if (sizes.size() > 1 && fitting.size() == 1) {
      // a comparison needs a second size
      fitting.add(Math.max(1, largestOdd - 2));
    }
    return ", or choose smaller sizes, as in --cluster ssh:"
        + fitting.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  static Stream<DisturbEvent> events(Plan plan) {
    return plan.source().script().isEmpty()
        ? Stream.empty()
        : DisturbPlanner.script(plan).events().stream();
  }

  /** The versions that the plan's events upgrade to. */
  static List<String> upgrades(Plan plan) {
    return events(plan)
        .filter(event -> event.action() == Action.UPGRADE)
        .map(DisturbEvent::version)
        .toList();
  }

  /** The announcement before the first login. */
  List<String> notice(Plan plan, Duration expected) {
    SshSettings ssh = site.ssh();
    List<String> lines = new ArrayList<>();
    lines.add(
        "This starts etcd on "
            + Units.count(ssh.hosts().size(), "host")
            + " ("
            + ssh.names()
            + ") and loads their CPUs, disks and network for about "
            + Units.count(Math.max(1, expected.plusSeconds(30).toMinutes()), "minute")
            + ".");
    lines.add(
        "Members listen on ports "
            + ssh.ports().all().stream().map(String::valueOf).collect(Collectors.joining(", "))
            + ". They are stopped afterwards, and their data is deleted.");
    if (!site.security().tls()) {
      lines.add("TLS is off, so anyone who can reach these ports can use the members.");
    }
    if (ssh.allowOtherEtcd()) {
      lines.add("Any other etcd on these hosts will be slowed down.");
    }
    boolean fixedRuns = plan.source().script().isEmpty() && plan.source().runGoal().isEmpty();
    if (fixedRuns && plan.maxReplacements() > 0) {
      Duration extra =
          expected.multipliedBy(plan.maxReplacements()).dividedBy(plan.fullRepetitions());
      lines.add("Replacing spoiled runs can add up to " + (extra.toMinutes() + 1) + " min.");
    }
    return lines;
  }
}
