package org.etcdbench.api;

import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.driver.TrialCalls;
import org.etcdbench.core.driver.libraries.Library;
import org.etcdbench.core.driver.libraries.LibraryVersions;

/**
 * Finds out, before anything is started, whether etcd-bench works with the libraries of the user's
 * project. It tries only versions other than its own, and each trial once.
 */
final class LibraryCheck {
  private static final LibraryConflicts CONFLICTS = new LibraryConflicts(LibraryVersions.LOADED);

  private static final Once DRIVERS = new Once(LibraryCheck::tryDrivers);
  private static final Once JETCD = new Once(LibraryCheck::tryJetcd);

  private LibraryCheck() {}

  /** Throws a {@link BenchException} unless the built-in tests can run with the default driver. */
  static void requireDrivers() throws InterruptedException {
    DRIVERS.require();
  }

  /** Throws a {@link BenchException} unless jetcd's client works. */
  static void requireJetcd() throws InterruptedException {
    JETCD.require();
  }

  /** Throws a {@link BenchException} if a result could be measured, but not saved. */
  static void requireSaving() {
    refuseIf(CONFLICTS.oldJackson());
  }

  /** Explains an error in a part that no trial covers. */
  static BenchException explain(LinkageError error) {
    return new BenchException(CONFLICTS.of(error), error);
  }

  private static void tryDrivers() throws InterruptedException {
    refuseIf(CONFLICTS.oldJetcd().or(CONFLICTS::corruptingGrpc));
    Optional<Throwable> conflict = TrialCalls.conflictOfDrivers();
    if (conflict.isPresent()) {
      throw new BenchException(CONFLICTS.of(conflict.get()), conflict.get());
    }
  }

  private static void tryJetcd() throws InterruptedException {
    Optional<Throwable> conflict = TrialCalls.conflictOfJetcd();
    if (conflict.isPresent()) {
      throw new BenchException(CONFLICTS.ofJetcd(conflict.get()), conflict.get());
    }
  }

  private static void refuseIf(Optional<String> conflict) {
    if (conflict.isPresent()) {
      throw new BenchException(conflict.get(), null);
    }
  }

  private interface Trial {
    void run() throws InterruptedException;
  }

  /** Remembers the outcome, because a class that failed to initialize fails differently later. */
  private static final class Once {
    private final Trial trial;
    private boolean tried;
    private Optional<BenchException> failure = Optional.empty();

    Once(Trial trial) {
      this.trial = trial;
    }

    synchronized void require() throws InterruptedException {
      if (!tried && !Stream.of(Library.values()).allMatch(LibraryVersions.LOADED::isOwn)) {
        try {
          trial.run();
        } catch (BenchException e) {
          failure = Optional.of(e);
        } catch (LinkageError e) {
          failure = Optional.of(explain(e));
        }
      }
      tried = true;
      if (failure.isPresent()) {
        throw new BenchException(
            String.valueOf(failure.get().getMessage()), failure.get().getCause());
      }
    }
  }
}
