package org.etcdbench.diagnose.log;

import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.diagnose.log.result.LogSource;

/**
 * Takes the lines of a file that may have a log among other text, such as a transcript or a file of
 * a support bundle. Nothing counts unless the file turns out to have a server's log, and lines that
 * an earlier input had count once. Get it from {@link LogAnalyzer#open}. Not thread-safe.
 */
public final class LogInput {
  /** Other programs share etcd's text format. This many lines wait for one that is only etcd's. */
  private static final int MAX_UNPROVEN = 1000;

  private final boolean expected;
  private final LogReader reader;
  private final NeighborYears dated;
  private final TimeOrder ordered;
  private final LogParts parts;
  private final Consumer<LogSource> sources;
  private final Consumer<MemberLine> clientErrors;
  private final Deque<MemberLine> unproven = new ArrayDeque<>();
  private boolean includesClients;

  LogInput(
      String source,
      LocalDate latest,
      boolean expected,
      LogParts parts,
      Consumer<LogSource> sources,
      Consumer<MemberLine> clientErrors) {
    this.expected = expected;
    this.parts = parts;
    this.sources = sources;
    this.clientErrors = clientErrors;
    this.ordered = new TimeOrder(source, parts);
    this.dated = new NeighborYears(ordered);
    this.reader = new LogReader(source, latest, this::hold);
  }

  /**
   * Lets the errors that other programs report about etcd count, even if no server's log follows.
   */
  public void includeClients() {
    includesClients = true;
  }

  /**
   * Reads the next line, and returns whether it is an entry of etcd's log.
   *
   * @throws LogException if the input is a log that cannot be analyzed
   */
  public boolean read(String line) throws LogException {
    return reader.read(line);
  }

  /** Counts the next line as one of another program, which is faster than reading it. */
  public void skip(String line) {
    reader.skip(line);
  }

  /** Whether a log has begun, so that any line may belong to it. */
  public boolean hasBegun() {
    return reader.isWithinLog();
  }

  /** Whether the lines so far are those of a program that uses etcd. */
  public boolean isClientLog() {
    return reader.isClientLog();
  }

  private void hold(String member, LogEntry entry) throws LogException {
    if (reader.provesServer()) {
      release();
      dated.entry(member, entry);
      return;
    }
    if (unproven.size() == MAX_UNPROVEN) {
      unproven.removeFirst();
    }
    unproven.add(new MemberLine(member, entry));
  }

  private void release() throws LogException {
    for (MemberLine one = unproven.poll(); one != null; one = unproven.poll()) {
      dated.entry(one.member(), one.entry());
    }
  }

  /**
   * Ends the input.
   *
   * @return why it is not a server's log; empty if it is one
   * @throws LogException if the input is a log that cannot be analyzed
   */
  public Optional<String> end() throws LogException {
    reader.end();
    boolean accepted =
        reader.provesServer()
            || (expected && reader.isServerLog())
            || (includesClients && reader.reportsOnServer());
    if (!accepted) {
      unproven.stream()
          .filter(line -> includesClients && line.entry().foreign())
          .forEach(clientErrors);
      return Optional.of(reader.withoutEtcd());
    }
    release();
    dated.flush();
    ordered.flush();
    parts.end();
    sources.accept(reader.summary(null));
    return Optional.empty();
  }
}
