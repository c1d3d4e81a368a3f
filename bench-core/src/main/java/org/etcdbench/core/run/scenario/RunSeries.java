package org.etcdbench.core.run.scenario;

import com.google.common.collect.Iterables;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.util.SpillFile;
import org.etcdbench.core.util.SpilledList;

/** The time series of one run. In a long run, its points wait in a file until the end. */
final class RunSeries {
  private static final Comparator<SeriesPoint> BY_TIME = Comparator.comparing(SeriesPoint::at);

  /** A second's final point differs from its provisional one by when the clocks were read. */
  private static final Duration SAME_SECOND = Duration.ofMillis(100);

  // The load's points are final only when their iteration ends, so they have a list of their own.
  private final SpilledList.Builder<SeriesPoint> releasedOfLoad;
  private final SpilledList.Builder<SeriesPoint> releasedObserved;

  /** The load's points of finished iterations that are not released yet. */
  private final List<SeriesPoint> load = new ArrayList<>();

  /** {@link #release} has returned the load's points up to this time. */
  private Instant loadUntil = Instant.MIN;

  RunSeries(SpillFile file) {
    this.releasedOfLoad = new SpilledList.Builder<>(file, new Codec());
    this.releasedObserved = new SpilledList.Builder<>(file, new Codec());
  }

  /** Adds the load's points of a finished iteration. */
  void measured(List<SeriesPoint> points) {
    load.addAll(points);
  }

  /**
   * Moves the points so far to the file, and returns those that are new, in time order.
   *
   * @param observed the new points of the members and the generator
   * @param provisional the load's new points in a running iteration, which its final ones replace
   */
  List<SeriesPoint> release(List<SeriesPoint> observed, List<SeriesPoint> provisional) {
    List<SeriesPoint> ofLoad =
        Stream.concat(load.stream(), provisional.stream())
            .filter(point -> point.at().isAfter(loadUntil))
            .toList();
    if (!ofLoad.isEmpty()) {
      loadUntil = ofLoad.get(ofLoad.size() - 1).at().plus(SAME_SECOND);
    }
    load.forEach(releasedOfLoad::add);
    load.clear();
    observed.stream().sorted(BY_TIME).forEach(releasedObserved::add);
    return sorted(ofLoad, observed);
  }

  /** Returns all points in time order, with the last ones of the members and the generator. */
  List<SeriesPoint> finish(List<SeriesPoint> observed) {
    List<SeriesPoint> last = sorted(load, observed);
    List<List<SeriesPoint>> lists = List.of(releasedOfLoad.build(), releasedObserved.build(), last);
    return SpilledList.derive(Iterables.mergeSorted(lists, BY_TIME).iterator(), lists);
  }

  private static List<SeriesPoint> sorted(List<SeriesPoint> first, List<SeriesPoint> second) {
    return Stream.concat(first.stream(), second.stream()).sorted(BY_TIME).toList();
  }

  private static final class Codec implements SpilledList.Codec<SeriesPoint> {
    private static final List<SeriesColumn> COLUMNS = List.of(SeriesColumn.values());

    @Override
    public void write(SeriesPoint point, DataOutput to) throws IOException {
      Instant at = point.at();
      to.writeLong(at.getEpochSecond());
      to.writeInt(at.getNano());
      to.writeUTF(point.source());
      to.writeByte(point.values().size());
      for (Map.Entry<SeriesColumn, Double> value : point.values().entrySet()) {
        to.writeByte(COLUMNS.indexOf(value.getKey()));
        to.writeDouble(value.getValue());
      }
    }

    @Override
    public SeriesPoint read(DataInput from) throws IOException {
      Instant at = Instant.ofEpochSecond(from.readLong(), from.readInt());
      String source = from.readUTF();
      Map<SeriesColumn, Double> values = new EnumMap<>(SeriesColumn.class);
      for (int left = from.readByte(); left > 0; left--) {
        values.put(COLUMNS.get(from.readByte()), from.readDouble());
      }
      return new SeriesPoint(at, source, values);
    }
  }
}
