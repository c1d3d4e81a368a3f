package org.etcdbench.cluster;

import io.grpc.ManagedChannel;
import io.grpc.stub.AbstractStub;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Makes blocking calls to any available member, authenticating if needed. Thread-safe. */
final class Calls implements AutoCloseable {
  /** The timeout for ordinary calls; the same as etcdctl's. */
  static final Duration SHORT_TIMEOUT = MemberLink.ASKED;

  /** The timeout for expensive calls and those that must not be repeated on another member. */
  static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);

  /** Shorter than the time that a rejected call waits for a new token. */
  private static final Duration ACCEPTANCE_LIMIT = Duration.ofSeconds(3);

  private static final Duration ACCEPTANCE_POLL = Duration.ofMillis(50);

  private final Time time;
  private final @Nullable TokenKeeper keeper;
  private final MemberLinks members;

  /** Connects lazily to the members. */
  Calls(List<MemberAddress> addresses, Access access, Time time) {
    this.time = time;
    this.keeper = access.user().map(user -> new TokenKeeper(() -> token(user), time)).orElse(null);
    this.members = MemberLinks.open(addresses, access, tokens(), time);
  }

  interface Call<T> {
    T run(ManagedChannel channel);
  }

  /** Returns the member connections, which this object owns. */
  MemberLinks members() {
    return members;
  }

  Tokens tokens() {
    return keeper == null ? Tokens.NONE : keeper;
  }

  /** Returns the stub with a deadline. */
  static <S extends AbstractStub<S>> S within(Duration limit, S stub) {
    return stub.withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Logs in, unless there is no user or a token already exists.
   *
   * @throws ClusterException if no member accepts the login
   */
  void authenticate() throws ClusterException {
    if (keeper != null) {
      keeper.begin();
    }
  }

  private String token(Credentials user) throws ClusterException {
    String what = "authenticate user " + user.user();
    try {
      String token = members.first(what, member -> member.logIn(user)).getToken();
      if (tokens().current() != null && JwtExpiry.of(token).isEmpty()) {
        awaitAcceptance(token);
      }
      return token;
    } catch (InterruptedException e) {
      throw interrupted(what, e);
    }
  }

  /**
   * Waits until no member rejects a new simple token. A member rejects it until it has applied the
   * login (etcd issue 18437), so on a slow follower each rejection would cause another login and
   * another rejection. The first token is used at once, so that a silent member does not delay
   * every command.
   */
  private void awaitAcceptance(String token) throws InterruptedException {
    long deadlineNs = time.nanoTime() + ACCEPTANCE_LIMIT.toNanos();
    for (Duration left = ACCEPTANCE_LIMIT;
        !left.isNegative() && anyRejects(token, left);
        left = Duration.ofNanos(deadlineNs - time.nanoTime())) {
      time.sleep(ACCEPTANCE_POLL);
    }
  }

  private boolean anyRejects(String token, Duration limit) {
    List<CompletableFuture<Boolean>> replies =
        members.links().stream().map(member -> member.rejects(token, limit)).toList();
    return replies.stream().anyMatch(CompletableFuture::join);
  }

  /**
   * Authenticates, then tries the call on each member until it succeeds.
   *
   * @param what the action, to complete the message "cannot …"
   * @throws ClusterException if the call fails on every member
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
