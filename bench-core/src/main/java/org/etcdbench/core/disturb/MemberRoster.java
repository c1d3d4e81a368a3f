package org.etcdbench.core.disturb;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;

/** Polls the member list to detect external membership changes. */
final class MemberRoster implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(300);

  private final List<Endpoint> members;
  private final Access access;
  private final Time time;
  private final Consumer<List<ListedMember>> listener;
  private final Thread thread;

  private MemberRoster(
      List<Endpoint> members, Access access, Time time, Consumer<List<ListedMember>> listener) {
    this.members = members;
    this.access = access;
    this.time = time;
    this.listener = listener;
    this.thread = new Thread(this::run, "member-roster");
    thread.setDaemon(true);
  }

  /**
   * Starts polling.
   *
   * @param members the members to query; any one may respond
   * @param listener receives each member list on the polling thread
   */
  static MemberRoster start(
      List<Endpoint> members, Access access, Time time, Consumer<List<ListedMember>> listener) {
    MemberRoster roster = new MemberRoster(members, access, time, listener);
    roster.thread.start();
    return roster;
  }

  private void run() {
    try (GrpcControlPlane control = new GrpcControlPlane(members, access, time)) {
      while (!Thread.currentThread().isInterrupted()) {
        poll(control);
        time.sleep(PERIOD);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Polls once. Failures are ignored, because they are expected without a leader. */
  private void poll(GrpcControlPlane control) {
    try {
      listener.accept(control.listed());
    } catch (ClusterException e) {
      if (e.getCause() instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
