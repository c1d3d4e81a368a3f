package org.etcdbench.core.driver;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;

/** Submits one request and records the driver's callbacks. */
final class Answer implements Completion {
  private static final long LIMIT_SECONDS = 30;
  private static final ThreadLocal<Boolean> SUBMITTING = ThreadLocal.withInitial(() -> false);

  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
  private final AtomicInteger times = new AtomicInteger();
  private volatile String message = "";
  private volatile boolean successWithinSubmit;

  private Answer() {}

  /** Submits the request on the connection's executor. */
  static Answer to(Connection connection, Request request) {
    return toAll(connection, List.of(request)).get(0);
  }

  /** Submits all requests in one task, before any response if the driver allows. */
  static List<Answer> toAll(Connection connection, List<Request> requests) {
    List<Answer> answers = Stream.generate(Answer::new).limit(requests.size()).toList();
    connection
        .loop()
        .execute(
            () ->
                IntStream.range(0, requests.size())
                    .forEach(i -> answers.get(i).submit(connection, requests.get(i))));
    return answers;
  }

  private void submit(Connection connection, Request request) {
    SUBMITTING.set(true);
    connection.submit(request, this);
    SUBMITTING.set(false);
  }

  @Override
  public void succeeded() {
    successWithinSubmit = SUBMITTING.get();
    ended(Outcome.OK);
  }

  @Override
  public void failed(Outcome how, String why) {
    message = why;
    ended(how);
  }

  private void ended(Outcome how) {
    times.incrementAndGet();
    outcome.complete(how);
  }

  /** Waits for the outcome, with a generous timeout. */
  Outcome outcome() throws InterruptedException, ExecutionException, TimeoutException {
    return outcome.get(LIMIT_SECONDS, TimeUnit.SECONDS);
  }

  /** The error message; empty on success. */
  String message() {
    return message;
  }

  /** The number of completion callbacks. */
  int times() {
    return times.get();
  }

  /** Whether success was reported synchronously from within submit. */
  boolean successWithinSubmit() {
    return successWithinSubmit;
  }
}
