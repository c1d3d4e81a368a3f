package org.etcdbench.diagnose.evidence;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.status.Addresses;
import org.etcdbench.diagnose.status.ClusterLinks;
import org.etcdbench.diagnose.status.Context;
import org.etcdbench.diagnose.status.Observation;
import org.etcdbench.diagnose.status.Observation.Change;
import org.etcdbench.diagnose.status.Observation.Hash;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Output;

/** Collects the outputs of all files, within the limits that bound the time of the rules. */
final class Outputs {
  /** Far more than a cluster has. */
  private static final int MAX_MEMBERS = 200;

  /** A check of three members each second for 18 hours. */
  private static final int MAX_ROWS = 200_000;

  /** An address such as 127.0.0.1 may be another member in each file or on each host. */
  private static final int MAX_PLACES = 1000;

  private final List<Output> all = new ArrayList<>();
  private final Set<String> ids = new HashSet<>();
  private final Set<String> addresses = new HashSet<>();
  private final Set<List<Object>> places = new HashSet<>();
  private final ClusterLinks links = new ClusterLinks();
  private int rows;
  private int transcripts;

  /** Returns a new value for {@link Context#transcript}. */
  int nextTranscript() {
    return transcripts++;
  }

  void add(Context context, List<Observation> output) {
    if (!output.isEmpty()) {
      Output whole = new Output(context, List.copyOf(output));
      all.add(whole);
      links.add(whole);
    }
  }

  /** The clusters that the outputs so far show. */
  ClusterLinks links() {
    return links;
  }

  /** Counts a row before it is added. */
  void count(Context context, Observation row) throws EvidenceException {
    if (row instanceof Status status) {
      ids.add(status.state().id());
    } else if (row instanceof Observation.Listed listed) {
      ids.add(listed.entry().id());
    } else if (row instanceof Change change) {
      ids.add(change.id());
    } else if (row instanceof Hash hash && hash.id() != null) {
      ids.add(hash.id());
    }
    if (row instanceof Observation.AtAddress asked) {
      addresses.add(asked.address());
      if (Addresses.isGeneric(asked.address())) {
        places.add(List.of(context.transcript(), context.host()));
      }
    }
    if (ids.size() > MAX_MEMBERS || addresses.size() > MAX_MEMBERS) {
      throw new EvidenceException(
          context.file(),
          "has more than " + MAX_MEMBERS + " members; pass the output of one cluster");
    }
    if (++rows > MAX_ROWS || places.size() > MAX_PLACES) {
      throw new EvidenceException(
          context.file(),
          "exceeds the limit of %s rows of etcdctl, or %s files with a local address; pass only the latest outputs"
              .formatted(Units.number(MAX_ROWS), Units.number(MAX_PLACES)));
    }
  }

  boolean hasAlarmList() {
    return all.stream()
        .flatMap(output -> output.rows().stream())
        .anyMatch(Observation.Alarms.class::isInstance);
  }

  List<Output> all() {
    return all;
  }
}
