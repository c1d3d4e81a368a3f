package org.etcdbench.core.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.driver.AccessFailures;
import org.etcdbench.core.driver.GrpcChannels;
import org.etcdbench.core.driver.GrpcLoop;
import org.etcdbench.core.driver.Tokens;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * The members that are asked, each over a connection of its own. Safe for use by several threads.
 */
public final class MemberLinks implements AutoCloseable {
  private final List<MemberLink> links;
  private final AskingOrder order;
  private final @Nullable GrpcLoop loop;

  /** Over these connections, at least one. */
  public MemberLinks(List<MemberLink> links) {
    this(links, null);
  }

  private MemberLinks(List<MemberLink> links, @Nullable GrpcLoop loop) {
    this.loop = loop;
    this.links = List.copyOf(links);
    this.order = new AskingOrder(links.size());
  }

  /**
   * Connects to members when they are asked.
   *
   * @param access how they let us in
   * @param tokens what each request carries
   */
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
      links.add(new MemberLink(address, loop.open(address.endpoint()), caller));
    }
    return new MemberLinks(links, loop);
  }

  /** All of them, in the order in which they were named. */
  public List<MemberLink> links() {
    return links;
  }

  /** A call to a member. */
  public interface Call<T> extends Function<MemberLink, CompletableFuture<Answer<T>>> {}

  /** Asks all at once, and returns their answers in the members' order, whoever gave them. */
  public <T> List<Answer<T>> ask(Call<T> call) throws InterruptedException {
    List<CompletableFuture<Answer<T>>> pending = links.stream().map(call).toList();
    List<Answer<T>> answers = new ArrayList<>();
    // from the last on, so that of those that answer the first one is asked first from now on
    for (int i = links.size() - 1; i >= 0; i--) {
      Answer<T> answer = await(pending.get(i));
      if (answer instanceof Answer.Given) {
        order.answered(i);
      }
      answers.add(0, answer);
    }
    return answers;
  }

  /**
   * The same answers, but refusals where one is of no further member of one cluster: what a member
   * says at a second URL, or one of another cluster, says nothing of the member that is meant.
   */
  public <T> List<Answer<T>> distinct(List<Answer<T>> answers) {
    return DistinctMembers.only(links, answers);
  }

  /** Asks all at once and shows each answer, in the members' order, if it is {@link #distinct}. */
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
   * Asks one after the other until one answers, first the one that answered last: another may be
   * down.
   *
   * @param what is asked, as in "cannot …"
   * @throws NotPermittedException if our user may not ask this: all members hold the same users
   * @throws ClusterException if none does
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

  /** Waits for an answer; each comes, be it that the deadline is over. */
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
