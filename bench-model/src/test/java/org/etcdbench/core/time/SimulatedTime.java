package org.etcdbench.core.time;

import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A discrete-event clock. When the creating thread sleeps, it runs the events due in that time, in
 * order, so a load and its driver run deterministically on one thread. Other threads sleep until
 * {@link #letAnotherThreadGoOn} is called.
 */
public final class SimulatedTime implements Time {
  private static final long TIMEOUT_SECONDS = 30;

  private record Event(long dueNs, long number, Runnable what) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(dueNs, other.dueNs);
      return byTime == 0 ? Long.compare(number, other.number) : byTime;
    }
  }

  private final ManualTime clock = new ManualTime();
  private final Thread owner = Thread.currentThread();
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final Semaphore anotherSleeps = new Semaphore(0);
  private final Semaphore wakeSignal = new Semaphore(0);
  private long passedNs;
  private long eventsSoFar;
  private volatile Duration anothersSleep = Duration.ZERO;

  /** Schedules an action to run after the delay. */
  public void after(Duration delay, Runnable what) {
    events.add(new Event(passedNs + delay.toNanos(), eventsSoFar++, what));
  }

  /** How much time has passed. */
  public Duration passed() {
    return Duration.ofNanos(passedNs);
  }

  @Override
  public long nanoTime() {
    return clock.nanoTime();
  }

  @Override
  public Instant now() {
    return clock.now();
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    if (Thread.currentThread() != owner) {
      anothersSleep = duration;
      sleepOfAnother();
      return;
    }
    long wakesNs = passedNs + duration.toNanos();
    while (!events.isEmpty() && events.element().dueNs() <= wakesNs) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      Event next = events.remove();
      passTo(next.dueNs());
      next.what().run();
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    passTo(wakesNs);
  }

  private void passTo(long ns) {
    clock.advance(Duration.ofNanos(ns - passedNs));
    passedNs = ns;
  }

  private void sleepOfAnother() throws InterruptedException {
    anotherSleeps.release();
    try {
      wakeSignal.acquire();
    } catch (InterruptedException e) {
      anotherSleeps.acquire();
      throw e;
    }
  }

  /** Waits until another thread sleeps. */
  public void awaitAnotherThreadsSleep() {
    acquireSleeper();
    anotherSleeps.release();
  }

  /** Returns the duration requested by another thread's current or last sleep. */
  public Duration anotherSleepsFor() {
    return anothersSleep;
  }

  /** Wakes the other thread that sleeps, and waits until it sleeps again. */
  public void letAnotherThreadGoOn() {
    acquireSleeper();
    wakeSignal.release();
    awaitAnotherThreadsSleep();
  }

  private void acquireSleeper() {
    try {
      if (!anotherSleeps.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw new AssertionError("no other thread sleeps");
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Threads other than the owner block here until they are interrupted. */
  @Override
  public void sleepUntil(long atNs) throws InterruptedException {
    if (Thread.currentThread() != owner) {
      new Semaphore(0).acquire();
    }
    sleep(Duration.ofNanos(Math.max(0, atNs - nanoTime())));
  }
}
