package org.etcdbench.diagnose.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.diagnose.fault.Fault;

/** Finds the figures, dates and IDs for the summary of a fault. */
final class FaultDetails {
  private static final int MAX_PEERS = 3;

  /** Faults that can have many reasons, which only the line itself tells. */
  private static final Set<Fault> QUOTED =
      Set.of(Fault.CRASH, Fault.DAMAGED_DATA, Fault.BAD_CONFIGURATION, Fault.VERSION_MISMATCH);

  private static final Set<Fault> ABOUT_PEERS =
      Set.of(
          Fault.SNAPSHOT_FAILED,
          Fault.CLOCK_DRIFT,
          Fault.PEERS,
          Fault.PEER_TLS,
          Fault.VERSION_MISMATCH);

  /** A figure or ID for the summary of a fault, in the JSON or the text form of its line. */
  private record Detail(Set<Fault> faults, Pattern form, String template) {
    Detail(String form, String template, Fault... faults) {
      this(Set.of(faults), Pattern.compile(form), template);
    }
  }

  private static final List<Detail> DETAILS =
      List.of(
          new Detail("(?:from=|by peer |memberID:)([0-9a-f]{2,20})", "member %s", Fault.CORRUPTION),
          new Detail(
              "is after ([\\d-]{10})T([\\d:]{8})Z", "expired %s %s UTC", Fault.CERTIFICATE_EXPIRED),
          new Detail(
              "is before ([\\d-]{10})T([\\d:]{8})Z",
              "valid from %s %s UTC", Fault.CERTIFICATE_EXPIRED),
          new Detail(
              "(?:local-member-cluster-id=|local=|want )([0-9a-f]{1,16})",
              "local cluster %s",
              Fault.CLUSTER_MISMATCH),
          new Detail(
              "(?:remote-peer-cluster-id=|\\]=|got )([0-9a-f]{1,16})",
              "the peer's cluster %s",
              Fault.CLUSTER_MISMATCH),
          new Detail(
              "dial tcp (\\S{1,100}:\\d{1,5}): (?:connect: )?(no route to host|network is unreachable|i/o timeout)",
              "%s: %s",
              Fault.MEMBER_DOWN),
          new Detail("limit ?[=\\[] ?(\\d{1,12})", "limit %s", Fault.FEW_FILES, Fault.OUT_OF_FILES),
          new Detail("\\bsize=([\\d.]{1,9} \\w?B)", "%s", Fault.SNAPSHOT_FAILED),
          new Detail(
              "(?:clock-drift=|too high \\[)([\\dhm]{1,20})[.\\d]{0,10}s",
              "by %ss",
              Fault.CLOCK_DRIFT));

  private FaultDetails() {}

  static List<String> of(Fault fault, List<LogEntry> examples) {
    List<String> details = new ArrayList<>();
    if (QUOTED.contains(fault)) {
      details.add('"' + LogQuotes.excerpt(FaultLines.cause(examples.get(0))) + '"');
    }
    List<String> peers =
        examples.stream()
            .map(FaultLines::peer)
            .filter(id -> !id.isEmpty())
            .distinct()
            .limit(MAX_PEERS)
            .toList();
    if (ABOUT_PEERS.contains(fault) && !peers.isEmpty()) {
      details.add((peers.size() == 1 ? "peer " : "peers ") + String.join(", ", peers));
    }
    List<String> texts = examples.stream().map(LogTexts::inFull).toList();
    DETAILS.stream()
        .filter(detail -> detail.faults().contains(fault))
        .forEach(detail -> detail(detail, texts).map(LogQuotes::printable).ifPresent(details::add));
    return details;
  }

  private static Optional<String> detail(Detail detail, List<String> texts) {
    return texts.stream()
        .flatMap(text -> detail.form().matcher(text).results())
        .findFirst()
        .map(
            found ->
                detail
                    .template()
                    .formatted(
                        IntStream.rangeClosed(1, found.groupCount())
                            .mapToObj(found::group)
                            .toArray()));
  }
}
