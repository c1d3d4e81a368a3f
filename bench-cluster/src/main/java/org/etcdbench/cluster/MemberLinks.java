package org.etcdbench.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.etcdbench.cluster.grpc.AccessFailures;
import org.etcdbench.cluster.grpc.GrpcChannels;
import org.etcdbench.cluster.grpc.GrpcLoop;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Connections to a set of members, one each. Thread-safe. */
public final class MemberLinks implements AutoCloseable {
  private final List<MemberLink> links;
  private final AskingOrder order;
  private final @Nullable GrpcLoop loop;

  /** Wraps one or more existing connections. */
  public MemberLinks(List<MemberLink> links) {
    this(links, null);
  }

  private MemberLinks(List<MemberLink> links, @Nullable GrpcLoop loop) {
    this.loop = loop;
    this.links = List.copyOf(links);
    this.order = new AskingOrder(links.size());
  }

  /** Creates links that connect on first use. */
  public static MemberLinks open(
      List<MemberAddress> addresses, Access access, Tokens tokens, Time time) {
    GrpcLoop loop = new GrpcLoop(new GrpcChannels(access.tls(), tokens));
    Map<String, String> names = new HashMap<>();
    for (MemberAddress address : addresses) {
      if (address.id() != null) {
        names.put(address.id(), address.endpoint().member());
      }
    }
    MemberLink.Caller caller = new MemberLink.Caller(access, tokens, time, names);
    List<MemberLink> links = new ArrayList<>();
    for (MemberAddress address : addresses) {
      links.add(MemberLink.open(address, loop, caller));
    }
    return new MemberLinks(links, loop);
  }

  /** Returns the links in their original order. */
  public List<MemberLink> links() {
    return links;
  }

  /** A call to a member. */
  public interface Call<T> extends Function<MemberLink, CompletableFuture<Answer<T>>> {}

  /** Calls all members concurrently and returns the outcomes in member order. */
  public <T> List<Answer<T>> ask(Call<T> call) throws InterruptedException {
    List<CompletableFuture<Answer<T>>> pending = links.stream().map(call).toList();
    List<Answer<T>> answers = new ArrayList<>();
    // iterate backwards, so that the first responding member is tried first next time
    for (int i = links.size() - 1; i >= 0; i--) {
      Answer<T> answer = await(pending.get(i));
      if (answer instanceof Answer.Given) {
        order.answered(i);
      }
      answers.add(0, answer);
    }
    return answers;
  }

  /** Replaces responses from duplicate members or other clusters with failures. */
  public <T> List<Answer<T>> distinct(List<Answer<T>> answers) {
    return DistinctMembers.only(links, answers);
  }

  /** Calls all members concurrently, applies {@link #distinct} and maps each outcome in order. */
  public <T, R> List<R> all(Call<T> call, BiFunction<MemberLink, Answer<T>, R> show)
      throws InterruptedException {
    List<Answer<T>> answers = distinct(ask(call));
    List<R> shown = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      shown.add(show.apply(links.get(i), answers.get(i)));
    }
    return shown;
  }

  /**
   * Tries each member until one succeeds, starting with the one that responded last.
   *
   * @param what the action, to complete the message "cannot …"
   * @throws NotPermittedException on the first denial, because all members share permissions
   * @throws ClusterException if the call fails on every member
   */
  public <T> T first(String what, Call<T> call) throws ClusterException, InterruptedException {
    List<String> failures = new ArrayList<>();
    for (int i : order.indices()) {
      MemberLink link = links.get(i);
      Answer<T> answer = await(call.apply(link));
      if (answer instanceof Answer.Given<T> given) {
        order.answered(i);
        return given.value();
      }
      if (answer.forbidden()) {
        throw new NotPermittedException("cannot " + what + ": " + answer.reason());
      }
      failures.add("through " + link.url() + ": " + answer.reason());
    }
    throw new ClusterException("cannot " + what + " " + String.join("; ", failures));
  }

  /** Waits for a call's outcome, at most until its deadline. */
  public static <T> Answer<T> await(CompletableFuture<Answer<T>> answer)
      throws InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a call failed without returning a result", e);
    }
  }

  /** Whether a member refuses this user's login because authentication is not enabled. */
  public boolean authDisabled(Credentials user) throws InterruptedException {
    return ask(member -> member.logIn(user)).stream()
        .anyMatch(login -> login.reason().equals(AccessFailures.AUTH_DISABLED));
  }

  @Override
  public void close() {
    links.forEach(MemberLink::close);
    if (loop != null) {
      loop.close();
    }
  }
}
