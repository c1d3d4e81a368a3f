package org.etcdbench.report.scaleout;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.SlowMembers;

/** Models a disk of which only the sync time is known. */
final class OtherDisk {
  private OtherDisk() {}

  /**
   * The member with a disk that syncs in this time. Its database commits follow from those of the
   * cluster's fast or slow disks, whichever are more like it.
   */
  static MemberTiming of(MemberTiming member, double syncMs, Quorum cluster) {
    SlowMembers slow = SlowMembers.in(List.of(cluster));
    return cluster.inOrder().stream()
        .collect(Collectors.groupingBy(one -> slow.disks().contains(one.name())))
        .values()
        .stream()
        .map(alike -> new Quorum(alike.get(0), alike.subList(1, alike.size()), cluster.traffic()))
        .map(Quorum::typical)
        .min(Comparator.comparingDouble(typical -> Math.abs(typical.syncMs() - syncMs)))
        .orElseThrow()
        .withSync(syncMs)
        .withRoundTrip(member.roundTripMs())
        .named(member.name());
  }
}
