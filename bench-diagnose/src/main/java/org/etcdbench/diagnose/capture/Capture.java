package org.etcdbench.diagnose.capture;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberAddress;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.cluster.metrics.Scraper;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.KeyGroups;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.capture.ClientWatch.Watched;

/**
 * Observes a running cluster and builds a profile that imitates its workload. Writes nothing to the
 * cluster.
 */
public final class Capture {
  private static final long REPORT_KEYS = 250_000;

  private final List<MemberAddress> members;
  private final Access access;
  private final Time time;
  private final Consumer<String> progress;

  /**
   * Creates a capture of one cluster.
   *
   * @param members at least one member of the cluster
   * @param progress receives progress messages
   */
  public Capture(List<MemberAddress> members, Access access, Time time, Consumer<String> progress) {
    this.members = List.copyOf(members);
    this.access = access;
    this.time = time;
    this.progress = progress;
  }

  /**
   * Runs the capture. An interrupt while watching clients returns a partial result.
   *
   * @throws ClusterException if no member responds or the user has no read permission
   */
  public Captured run(CaptureSettings settings) throws ClusterException, InterruptedException {
    return run(settings, new WatchLines(progress, settings.length()));
  }

  /**
   * Like {@link #run(CaptureSettings)}, but without progress messages while it watches clients.
   *
   * @param watching receives the elapsed time and the bytes that clients have written, at least
   *     once a second
   */
  public Captured run(CaptureSettings settings, ObjLongConsumer<Duration> watching)
      throws ClusterException, InterruptedException {
    CapturedActivity activity = observe(settings, watching);
    List<SetLoad> loads = LoadShares.of(activity);
    return new Captured(
        loads.isEmpty() ? null : ProfileText.of(activity, loads),
        ActivityText.summary(activity),
        SetText.table(activity),
        activity.interrupted());
  }

  CapturedActivity observe(CaptureSettings settings, ObjLongConsumer<Duration> watching)
      throws ClusterException, InterruptedException {
    MemberSurvey survey;
    try (Operator operator = Operator.openAt(members, access, time)) {
      survey = MemberSurvey.ask(operator);
    }
    Map<String, URI> defaults = survey.defaultMetricsUrls();
    MemberPages pages =
        MemberPages.match(settings.metrics().of(defaults), defaults, survey.ids(), access, time);
    Scraper scraper = new Scraper(time, pages.targets(), access.tls().sslContext());
    Endpoint reader = survey.reader();
    progress.accept(
        survey.text() + "; reading keys from " + reader.member() + ", " + survey.role(reader));
    try (MemberData data = MemberData.open(reader, access, time)) {
      List<String> remarks = new ArrayList<>(survey.remarks());
      remarks.addAll(pages.warnings());
      KeyGroups<KeySet> sets = KeySet.groups();
      remarks.addAll(readKeys(data, sets));
      Watched watched =
          new ClientWatch(scraper, time, progress, watching, settings)
              .run(data, sets, survey.size());
      remarks.addAll(watched.remarks());
      progress.accept("sampling value sizes");
      ValueReader.read(data, sets.all(), settings.maxBytes()).ifPresent(remarks::add);
      return new CapturedActivity(
          survey.text(),
          survey.place(),
          watched.from(),
          watched.length(),
          sets.all(),
          watched.writesOrNull(),
          watched.callsOrNull(),
          remarks,
          watched.interrupted());
    }
  }

  private List<String> readKeys(MemberData data, KeyGroups<KeySet> sets)
      throws ClusterException, InterruptedException {
    AtomicLong keys = new AtomicLong();
    int revisions =
        data.readKeys(
            key -> {
              sets.of(key).addKey(key);
              if (keys.incrementAndGet() % REPORT_KEYS == 0) {
                progress.accept(Units.number(keys.get()) + " keys read");
              }
            });
    List<String> remarks = new ArrayList<>();
    if (!data.whole()) {
      remarks.add("The etcd user can read only some keys; the other keys are omitted");
    }
    if (revisions > 1) {
      remarks.add(
          "History was compacted during the scan, so keys were read at "
              + revisions
              + " revisions");
    }
    return remarks;
  }
}
