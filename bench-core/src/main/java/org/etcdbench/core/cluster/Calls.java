package org.etcdbench.core.cluster;

import io.grpc.ManagedChannel;
import io.grpc.stub.AbstractStub;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.driver.Tokens;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * The members and the user who asks them, if there is one. Has any of them do what all can do, and
 * waits for it. Safe for use by several threads.
 */
final class Calls implements AutoCloseable {
  /** As long as etcdctl waits: a member that has not done it by then stands still. */
  static final Duration SMALL = MemberLink.ASKED;

  /** For what keeps a member busy, or must not be asked of two. */
  static final Duration LARGE = Duration.ofSeconds(30);

  private final @Nullable TokenKeeper keeper;
  private final MemberLinks members;

  /**
   * Connects to these members; returns at once.
   *
   * @param access how they let us in
   * @param time tells when tokens are to be renewed
   */
  Calls(List<MemberAddress> addresses, Access access, Time time) {
    this.keeper = access.user().map(user -> new TokenKeeper(() -> token(user), time)).orElse(null);
    this.members = MemberLinks.open(addresses, access, tokens(), time);
  }

  /** A call to a member. */
  interface Call<T> {
    /** Makes it; blocks. */
    T run(ManagedChannel channel);
  }

  /** The connections to the members, which are closed with this. */
  MemberLinks members() {
    return members;
  }

  /** What requests to the members carry. */
  Tokens tokens() {
    return keeper == null ? Tokens.NONE : keeper;
  }

  /** The same stub, whose calls are given up after this long. */
  static <S extends AbstractStub<S>> S within(Duration limit, S stub) {
    return stub.withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Lets the members know the user, if there is one and they do not yet.
   *
   * @throws ClusterException if none lets it in
   */
  void authenticate() throws ClusterException {
    if (keeper != null) {
      keeper.begin();
    }
  }

  private String token(Credentials user) throws ClusterException {
    String what = "authenticate user " + user.user();
    try {
      return members.first(what, member -> member.logIn(user)).getToken();
    } catch (InterruptedException e) {
      throw interrupted(what, e);
    }
  }

  /**
   * As the user.
   *
   * @param what is asked, as in "cannot …"
   * @throws ClusterException if no member does it
   */
  <T> T any(String what, Call<T> call) throws ClusterException {
    authenticate();
    return first(what, call);
  }

  private <T> T first(String what, Call<T> call) throws ClusterException {
    try {
      return members.first(what, member -> member.blocking(call::run));
    } catch (InterruptedException e) {
      throw interrupted(what, e);
    }
  }

  private static ClusterException interrupted(String what, InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new ClusterException("cannot " + what + ": interrupted", cause);
  }

  @Override
  public void close() {
    if (keeper != null) {
      keeper.close();
    }
    members.close();
  }
}
