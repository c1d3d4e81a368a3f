package org.etcdbench.cli.run;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.AccessOptions;
import org.etcdbench.cli.options.ClientUrls;
import org.etcdbench.cli.options.DefaultEndpoint;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.LeftoverOptions;
import org.etcdbench.cli.options.MetricsUrlsOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.runner.Safety;
import org.etcdbench.runner.Site;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select an existing cluster, and limit the load on it. */
public final class ExistingOptions {
  @Heading(Heading.Group.COMMON)
  @Option(
      names = "--endpoints",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Benchmark an existing cluster at these client URLs. Only the listed members get connections, so list all or add --cluster-members; predict always uses all. Keys are written only under /etcd-bench/, and deleted afterwards.")
  private List<String> endpoints = new ArrayList<>();

  @Heading(Heading.Group.EXISTING)
  @Option(
      names = "--cluster-members",
      description = "With --endpoints: use all members in the cluster's member list.")
  private boolean allMembers;

  @Mixin private AccessOptions access;

  @Heading(Heading.Group.EXISTING)
  @Option(
      names = "--keep",
      description = "With --endpoints: do not delete the benchmark keys after the run.")
  private boolean keep;

  @Mixin private LeftoverOptions leftovers = new LeftoverOptions();

  @Mixin private SafetyOptions safety = new SafetyOptions();

  @Mixin private MetricsUrlsOption metricsUrls = new MetricsUrlsOption();

  public boolean given() {
    return !endpoints.isEmpty();
  }

  public void useAllMembers() {
    allMembers = true;
  }

  public int endpointCount() {
    return endpoints.size();
  }

  /** Whether an option says what to do with keys that runs have written. */
  public boolean concernsWrittenKeys() {
    return keep || leftovers.remove();
  }

  public boolean keep() {
    return keep;
  }

  public void dropRepeatedEndpoints() {
    endpoints = endpoints.stream().map(String::strip).distinct().toList();
  }

  /** Selects an endpoint that the user did not name, unless other programs use its cluster. */
  public void useUnlessInUse(String endpoint, Surroundings surroundings)
      throws InterruptedException {
    endpoints = List.of(endpoint);
    check(false);
    List<URI> urls = access.urls(endpoints, surroundings);
    DefaultEndpoint.requireUnused(
        urls.get(0), access.access(urls, surroundings), surroundings.time());
  }

  /** Validates option values and combinations. */
  public void check(boolean onHosts) {
    if (allMembers && endpoints.isEmpty()) {
      throw new UsageException(
          "--cluster-members requires --endpoints: managed members are always all used");
    }
    if (keep && endpoints.isEmpty()) {
      throw new UsageException(
          "--keep requires --endpoints: the data of managed members is always deleted");
    }
    if (leftovers.remove() && endpoints.isEmpty()) {
      throw new UsageException(
          LeftoverOptions.REMOVE
              + " requires --endpoints: managed members always start without data");
    }
    checkAccess();
    safety.check(given(), onHosts);
  }

  /** The options of an existing cluster are checked later, with the profile and the environment. */
  private void checkAccess() {
    endpoints.forEach(text -> ClientUrls.parse(text, false));
    if (!given()) {
      access.check(List.of());
      if (access.given().isPresent()) {
        throw new UsageException(access.given().get() + " requires --endpoints");
      }
    }
  }

  /**
   * The cluster, with its safety settings.
   *
   * @param gentle whether it gets a gentle load in place of the profile's
   */
  Site site(boolean gentle, Surroundings surroundings) {
    return new Site.Existing(
        ofProfile -> {
          access.fallBackOn(ofProfile);
          List<URI> urls = access.urls(endpoints, surroundings);
          return new Site.Existing.Endpoints(urls, access.access(urls, surroundings), allMembers);
        },
        safety(gentle));
  }

  Safety safety(boolean gentle) {
    return new Safety(
        gentle,
        safety.yes() || safety.saturate(),
        keep,
        leftovers.remove(),
        safety.allowed(),
        safety.hashUpToBytes(),
        safety.quotaBytes());
  }

  List<String> metricsUrls() {
    return metricsUrls.settings().metricsUrls();
  }

  public SafetyOptions safety() {
    return safety;
  }
}
