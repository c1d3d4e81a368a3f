package org.etcdbench.cluster.existing;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.NotPermittedException;
import org.etcdbench.cluster.RangeSurvey;
import org.etcdbench.cluster.StoreSize;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.LifetimeReader;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for the data of other programs in a cluster, without stalling their requests. */
public final class ClusterUse {
  private static final Logger log = LoggerFactory.getLogger(ClusterUse.class);

  /** A member counts this many keys in about 2 ms. */
  private static final long MAX_COUNTED_KEYS = 10_000;

  private static final ExistingKeys OWN = new ExistingKeys(RunPrefix.OF_ALL, null, true);

  private ClusterUse() {}

  /** Why a cluster counts as in use. */
  public sealed interface Evidence {
    /** Completes a sentence whose subject is the cluster. */
    String text();
  }

  /** Keys outside etcd-bench's prefix. */
  public record OtherKeys(long keys) implements Evidence {
    @Override
    public String text() {
      return "holds " + Units.groupedCount(keys, "key") + " of other programs";
    }
  }

  /** Keys that no v3 request can see. */
  public record V2Data() implements Evidence {
    @Override
    public String text() {
      return "holds keys of the v2 API";
    }
  }

  /** A database that is too large to count, on members without metrics. */
  public record Uncounted(long inUseBytes) implements Evidence {
    @Override
    public String text() {
      return "holds "
          + Units.bytes(inUseBytes)
          + " of data, and serves no metrics that show whose keys these are";
    }
  }

  /**
   * Returns empty if the cluster holds only the keys of etcd-bench.
   *
   * @throws ClusterException if no member responds, or the user may not read enough to decide
   */
  public static Optional<Evidence> find(
      List<Endpoint> endpoints, MemberPages pages, Access access, Time time)
      throws ClusterException, InterruptedException {
    try (GrpcControlPlane control = new GrpcControlPlane(endpoints, access, time)) {
      control.authenticate();
      List<MemberStatus> statuses = control.awaitStatusesAsUser();
      List<MemberStatus> answered = statuses.stream().filter(MemberStatus::answered).toList();
      if (answered.isEmpty()) {
        throw new ClusterException("cannot read the status: " + Fitness.errors(statuses));
      }
      StoreSize store = StoreSize.of(answered, allKeys(endpoints, pages, access, time));
      Optional<Evidence> found = inV3(store, RangeSurvey.through(control.links()));
      if (found.isPresent()) {
        return found;
      }
      List<URI> withV2 =
          answered.stream()
              .filter(member -> V2Keys.mayExistIn(member.version()))
              .map(member -> URI.create(member.endpoint()))
              .toList();
      return V2Keys.existAt(withV2, access, time) ? Optional.of(new V2Data()) : Optional.empty();
    }
  }

  private static OptionalLong allKeys(
      List<Endpoint> endpoints, MemberPages pages, Access access, Time time)
      throws InterruptedException {
    LifetimeReader metrics = new LifetimeReader(access, time);
    for (Endpoint endpoint : endpoints) {
      try {
        return metrics.read(pages.of(endpoint)).keys();
      } catch (IOException e) {
        log.debug("no metrics of {}", endpoint.member(), e);
      }
    }
    return OptionalLong.empty();
  }

  private static Optional<Evidence> inV3(StoreSize store, RangeSurvey survey)
      throws ClusterException, InterruptedException {
    if (store.keys().isEmpty() && !store.isQuickToWalk()) {
      return Optional.of(new Uncounted(store.inUseBytes()));
    }
    long others =
        store.keys().isPresent()
            ? subtractOwn(store.keys().getAsLong(), survey)
            : survey.countOutside(RunPrefix.OF_ALL);
    return others > 0 ? Optional.of(new OtherKeys(others)) : Optional.empty();
  }

  private static long subtractOwn(long allKeys, RangeSurvey survey)
      throws ClusterException, InterruptedException {
    long others = allKeys - survey.count(OWN);
    if (others > MAX_COUNTED_KEYS) {
      return others;
    }
    try {
      // another run may have changed its keys since the scrape, and so few are quick to count
      return survey.countOutside(RunPrefix.OF_ALL);
    } catch (NotPermittedException e) {
      return others;
    }
  }
}
