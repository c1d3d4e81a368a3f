package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.plan.Plan;

/** Says what the jobs of a dry run would fetch from the internet. */
final class Fetches {
  private Fetches() {}

  /** One sentence for each binary or image. */
  static List<String> of(List<Job> jobs, ClusterFactory clusters, Map<String, String> environment)
      throws InterruptedException {
    List<String> sentences = new ArrayList<>();
    for (Job job : jobs) {
      if (job.startsMembers()) {
        sentences.addAll(of(job.plan(), clusters.compacts(job.plan()), job.site(), environment));
      }
    }
    return sentences.stream().distinct().toList();
  }

  private static List<String> of(
      Plan plan, boolean compacts, Site site, Map<String, String> environment)
      throws InterruptedException {
    if (site instanceof Site.Containers containers) {
      return List.of(
          "A real run would pull the image "
              + containers.factory().image(plan, compacts)
              + ", unless the container engine has it.");
    }
    List<String> sentences = new ArrayList<>();
    Optional<LocalEtcd> etcd = site.processEtcd().filter(one -> !one.chosenByPath(environment));
    if (etcd.isPresent()) {
      etcd.get()
          .plan(plan.etcdVersion(), compacts, environment)
          .download()
          .ifPresent(sentences::add);
      if (!site.onThisMachine()) {
        sentences.add(
            "A real run would download another build for hosts that cannot run this machine's etcd.");
      }
    }
    for (String version : HostPlanner.upgrades(plan)) {
      LocalEtcd.planUpgrade(version, environment).download().ifPresent(sentences::add);
    }
    return sentences;
  }
}
