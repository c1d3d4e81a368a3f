package org.etcdbench.core.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.SimulatedTime;
import org.etcdbench.core.workload.Request;

/** A driver with scripted responses in simulated time. */
public final class FakeDriver implements Driver {

  /** Decides the outcome of a request. */
  public interface Answer {
    void to(Request request, Completion completion);
  }

  private final Executor loop;
  private final Answer answer;
  private final List<String> events = new ArrayList<>();

  /** Creates a driver whose connections use the given executor as their loop. */
  public FakeDriver(Executor loop, Answer answer) {
    this.loop = loop;
    this.answer = answer;
  }

  public static Executor loopOf(SimulatedTime time) {
    return task -> time.after(Duration.ZERO, task);
  }

  /** Every request succeeds after this time. */
  public static FakeDriver answeringAfter(SimulatedTime time, Duration latency) {
    return new FakeDriver(
        loopOf(time), (request, completion) -> time.after(latency, completion::succeeded));
  }

  /** No request is ever answered. */
  public static FakeDriver neverAnswering(SimulatedTime time) {
    return new FakeDriver(loopOf(time), (request, completion) -> {});
  }

  /** Every request fails synchronously, on the submitting thread. */
  static FakeDriver refusing(Executor loop, int most) {
    int[] refused = {0};
    return new FakeDriver(
        loop,
        (request, completion) -> {
          if (++refused[0] > most) {
            throw new IllegalStateException("more than " + most + " requests");
          }
          completion.failed(Outcome.UNAVAILABLE, "unavailable: refused");
        });
  }

  /** Connects and disconnects in order, such as {@code +m1} and {@code -m1}. */
  public List<String> events() {
    return events;
  }

  /** Opens {@code number} connections to one member. */
  public List<Connection> connections(int number, Endpoint endpoint) {
    List<Connection> opened = new ArrayList<>();
    for (int i = 0; i < number; i++) {
      opened.add(connect(endpoint));
    }
    return opened;
  }

  @Override
  public Connection connect(Endpoint endpoint) {
    Connection connection = new FakeConnection(endpoint);
    events.add("+" + endpoint.member());
    return connection;
  }

  @Override
  public void close() {
    events.add("closed");
  }

  private final class FakeConnection implements Connection {
    private final Endpoint endpoint;

    FakeConnection(Endpoint endpoint) {
      this.endpoint = endpoint;
    }

    @Override
    public Endpoint endpoint() {
      return endpoint;
    }

    @Override
    public CompletionStage<Void> ready() {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public Executor loop() {
      return loop;
    }

    @Override
    public void submit(Request request, Completion completion) {
      answer.to(request, completion);
    }

    @Override
    public void close() {
      events.add("-" + endpoint.member());
    }
  }
}
