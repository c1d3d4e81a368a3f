package org.etcdbench.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.api.BenchException;
import org.etcdbench.api.InconclusiveException;
import org.etcdbench.api.Members;
import org.etcdbench.api.Result;

/**
 * The targets that one test or class has set and not read. The tests of an {@link EtcdBench} class
 * take turns, so a run belongs to the one during which it ends, whichever thread makes it and
 * wherever its benchmark was injected.
 */
final class UnreadTargets {
  private static final String HINT =
      "To expect a target to be missed, read it with Result.targets().";

  private final Supplier<Stream<Members>> running;
  private final List<Result> earlier;

  /** Begins the test or class, which may start further members. */
  UnreadTargets(Supplier<Stream<Members>> running) {
    this.running = running;
    this.earlier = unread().toList();
  }

  private Stream<Result> unread() {
    return running.get().flatMap(members -> members.resultsWithUnreadTargets().stream());
  }

  private List<Result> own() {
    return unread().filter(result -> !earlier.contains(result)).toList();
  }

  /** Reads the targets, so that the enclosing class does not fail for them. */
  void discard() {
    own().forEach(Result::targets);
  }

  /**
   * Asserts the targets of every result, and names all that were not met.
   *
   * @throws InconclusiveException if a result cannot decide, and no other one fails
   */
  void assertAll() {
    List<Throwable> failed = new ArrayList<>();
    List<InconclusiveException> undecided = new ArrayList<>();
    for (Result result : own()) {
      try {
        result.assertTargets();
      } catch (AssertionError | BenchException e) {
        failed.add(e);
      } catch (InconclusiveException e) {
        undecided.add(e);
      }
    }
    if (!failed.isEmpty()) {
      Stream<String> messages =
          Stream.concat(failed.stream(), undecided.stream()).map(Throwable::getMessage);
      throw new AssertionError(
          String.join("\n", Stream.concat(messages, Stream.of(HINT)).toList()), failed.get(0));
    }
    if (!undecided.isEmpty()) {
      undecided.stream().skip(1).forEach(undecided.get(0)::addSuppressed);
      throw undecided.get(0);
    }
  }
}
