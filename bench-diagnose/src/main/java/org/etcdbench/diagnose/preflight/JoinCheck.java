package org.etcdbench.diagnose.preflight;

import static org.etcdbench.core.util.Units.BYTES_PER_MB;
import static org.etcdbench.core.util.Units.NS_PER_S;

import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.etcdbench.cluster.Answer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.MemberLinks;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.time.Time;

/**
 * Estimates how long a new member would take to join, by downloading and discarding a snapshot.
 * Prefers a follower, to avoid loading the leader.
 */
public final class JoinCheck {
  /** How long kubeadm tries to promote a learner. */
  private static final Duration KUBEADM = Duration.ofMinutes(2);

  /** Before 1.29, kubeadm adds a voter at once, and checks its health 8 times, 5 s apart. */
  private static final Duration OLDER_KUBEADM = Duration.ofSeconds(40);

  /**
   * A new member may not serve until its first attempt to publish itself times out, after five
   * seconds plus two election timeouts.
   */
  private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(7);

  /** A factor on the transfer time, because the member also writes and rereads the file. */
  private static final double TRANSFER_FACTOR = 2;

  private static final double DEFRAG_THRESHOLD = 0.3;

  private JoinCheck() {}

  /** Runs the check against the given client URLs. Takes as long as a backup. */
  public static Check of(List<URI> urls, Access access, Time time) throws InterruptedException {
    List<Endpoint> endpoints = urls.stream().map(Endpoint::of).toList();
    try (GrpcControlPlane control = new GrpcControlPlane(endpoints, access, time)) {
      control.authenticate();
      List<MemberStatus> statuses = control.statuses();
      MemberStatus asked =
          statuses.stream()
              .filter(status -> status.answered() && !status.learner())
              .min(Comparator.comparing(MemberStatus::leader))
              .orElseThrow(() -> new ClusterException("no member is responding"));
      MemberLink link = control.links().links().get(statuses.indexOf(asked));
      Answer<Long> answer = MemberLinks.await(link.readSnapshot());
      return answer instanceof Answer.Given<Long> given
          ? of(asked, given.value(), given.tookNs() / NS_PER_S)
          : check(Verdict.UNKNOWN, asked.name() + " sent no snapshot: " + answer.reason());
    } catch (ClusterException e) {
      return check(Verdict.UNKNOWN, String.valueOf(e.getMessage()));
    }
  }

  static Check of(MemberStatus member, long bytes, double seconds) {
    double expected = TRANSFER_FACTOR * seconds + PUBLISH_TIMEOUT.toSeconds();
    boolean late = expected > OLDER_KUBEADM.toSeconds();
    // defragmenting blocks a member, and shortens only the transfer
    boolean defragment =
        member.freeBytes() > DEFRAG_THRESHOLD * member.dbSizeBytes()
            && expected > 2 * PUBLISH_TIMEOUT.toSeconds();
    String from = member.name() + (member.leader() ? " (the leader)" : "");
    // a tiny database says nothing about the transfer rate
    String read =
        bytes < BYTES_PER_MB
            ? "read a database of less than 1 MB from " + from
            : String.format(
                Locale.ROOT,
                "read a %.0f MB database from %s in %.1f s (%.0f MB/s)",
                bytes / BYTES_PER_MB,
                from,
                seconds,
                bytes / BYTES_PER_MB / Math.max(seconds, 1e-3));
    String found =
        String.format(Locale.ROOT, "a new member needs about %.0f s to join; %s", expected, read);
    String risk =
        late && expected <= KUBEADM.toSeconds()
            ? "; kubeadm before 1.29 would give up, and leave a voter that raises the quorum"
            : "";
    String advice =
        defragment
            ? String.format(
                Locale.ROOT,
                "; %.0f MB of the database is free space, so defragment first",
                member.freeBytes() / BYTES_PER_MB)
            : "";
    return check(late || defragment ? Verdict.WARN : Verdict.PASS, found + risk + advice);
  }

  private static Check check(Verdict verdict, String found) {
    return new Check(
        Topic.JOIN,
        ClusterChecks.CLUSTER,
        verdict,
        found,
        "< " + KUBEADM.toSeconds() + " s, or " + OLDER_KUBEADM.toSeconds() + " s before 1.29",
        "kubeadm");
  }
}
