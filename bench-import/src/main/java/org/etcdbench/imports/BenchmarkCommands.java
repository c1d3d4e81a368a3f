package org.etcdbench.imports;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.imports.benchmark.Subcommand;
import org.jspecify.annotations.Nullable;

/** Pairs each output of etcd's {@code benchmark} with the command that printed it. */
final class BenchmarkCommands {
  /** Only this many of the commands before an output are considered. */
  private static final int MAX_PENDING = 100;

  private record Command(BenchmarkCall call, int line) {}

  private final String file;
  private final Notes notes;
  private final OutputTitles titles;
  private final MentionedFlags mentioned = new MentionedFlags();

  /** The commands since the last output, the latest first. */
  private final Deque<Command> pending = new ArrayDeque<>();

  /** Whether the last output had several commands before it that could have printed it. */
  private boolean ambiguous;

  /** The command of the last output, which also applies to outputs that follow without one. */
  private @Nullable Command last;

  private @Nullable ImportException firstSkipped;

  BenchmarkCommands(String file, Notes notes, OutputTitles titles) {
    this.titles = titles;
    this.file = file;
    this.notes = notes;
  }

  /** Takes any line that is not part of a summary, before {@link #add} takes its command. */
  void read(String text, int line) {
    mentioned.read(text, line);
  }

  void add(BenchmarkCall call, int line) {
    mentioned.statedBy(call);
    ambiguous = false;
    pending.addFirst(new Command(call, line));
    if (pending.size() > MAX_PENDING) {
      pending.removeLast();
    }
  }

  /**
   * Applies the settings of the nearest command that is consistent with the output. Returns false
   * if the output is skipped, because that command does not measure requests.
   */
  boolean pair(BenchmarkOutput output) throws ImportException {
    RowDraft first = output.parts().get(0).row();
    if (ambiguous) {
      throw new ImportException(
          first.source(),
          "several commands are followed by several summaries; put each command directly before its output");
    }
    Command earlier = last;
    if (pending.isEmpty()
        && earlier != null
        && output.mayRepeat(earlier.call())
        && contradiction(output, earlier).isEmpty()) {
      notes.warn(
          file
              + ", line "
              + earlier.line()
              + ": this command also applies to the later summaries that have none");
      return apply(output, earlier);
    }
    List<Command> fitting =
        pending.stream().filter(one -> contradiction(output, one).isEmpty()).toList();
    boolean imported = true;
    if (fitting.isEmpty()) {
      last = null;
      output.applyWithoutCommand();
      output.parts().forEach(part -> titles.describeWithoutSettings(part.row()));
      Command nearest = pending.peekFirst();
      if (nearest != null) {
        first.mismatch(
            "the settings of the command on line "
                + nearest.line()
                + " are not used, because "
                + contradiction(output, nearest).orElseThrow(),
            notes);
      } else {
        warnOfFlagsWithoutCommand(first);
      }
    } else {
      imported = apply(output, fitting.get(0));
    }
    ambiguous = fitting.stream().map(Command::call).distinct().count() > 1;
    pending.clear();
    return imported;
  }

  /** Skips a summary of {@code watch}, which its heading identifies even without a command. */
  void skipWatch(int line) {
    pending.stream()
        .filter(one -> one.call().subcommand() == Subcommand.WATCH)
        .findFirst()
        .ifPresent(own -> last = own);
    boolean commanded = last != null && last.call().subcommand() == Subcommand.WATCH;
    last = commanded ? last : null;
    skip(Subcommand.WATCH, last == null ? line : last.line());
    pending.clear();
  }

  private void skip(Subcommand subcommand, int line) {
    String place = file + ", line " + line;
    String reason =
        "benchmark "
            + subcommand.label()
            + " cannot be imported; the supported subcommands are "
            + BenchmarkFlags.supported();
    notes.warn(place + ": skipped this output, because " + reason);
    if (firstSkipped == null) {
      firstSkipped = new ImportException(place, reason);
    }
    titles.endOutput();
  }

  /** The error for a file whose outputs were all skipped. */
  Optional<ImportException> firstSkipped() {
    return Optional.ofNullable(firstSkipped);
  }

  private void warnOfFlagsWithoutCommand(RowDraft row) {
    List<MentionedFlags.Mention> unused = mentioned.missingFrom(row.titles());
    if (!unused.isEmpty()) {
      notes.warn(
          "%s, line %d: ignored %s outside a command; put the whole command on its own line, without quotes around it"
              .formatted(
                  file,
                  unused.get(0).line(),
                  unused.stream()
                      .map(MentionedFlags.Mention::text)
                      .collect(Collectors.joining(" "))));
    }
  }

  private Optional<String> contradiction(BenchmarkOutput output, Command command) {
    return output
        .contradiction(command.call())
        .or(
            () ->
                titles
                    .contradicting(command.call(), command.line())
                    .map(
                        title -> "the title on line " + title.line() + " names another operation"));
  }

  private boolean apply(BenchmarkOutput output, Command command) throws ImportException {
    last = command;
    if (!BenchmarkFlags.isSupported(command.call().subcommand())) {
      skip(command.call().subcommand(), command.line());
      return false;
    }
    String place = file + ", line " + command.line();
    Optional<String> refusal = BenchmarkFlags.refusal(command.call());
    if (refusal.isPresent()) {
      throw new ImportException(place, refusal.get());
    }
    Map<String, String> settings = BenchmarkFlags.withoutKey(command.call());
    List<MentionedFlags.Mention> doubtful = mentioned.missingFrom(command.call());
    for (MentionedFlags.Mention one : doubtful) {
      settings.put(one.flag().label(), one.value());
      notes.warn(
          "%s: %s is unknown, because line %d has %s but this command does not; add the flag to the command"
              .formatted(place, one.key().label(), one.line(), one.text()));
    }
    boolean repeatable = BenchmarkFlags.isConstant(command.call());
    output.parts().forEach(part -> titles.describe(part.row(), settings, repeatable));
    try {
      output.apply(command.call(), doubtful.stream().map(MentionedFlags.Mention::key).toList());
    } catch (IllegalArgumentException e) {
      throw new ImportException(place, String.valueOf(e.getMessage()));
    }
    return true;
  }
}
