package org.etcdbench.report.imported;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pairs each output of etcd's {@code benchmark} with the command that printed it. */
final class BenchmarkCommands {
  /** Only this many of the commands before an output are considered. */
  private static final int MAX_PENDING = 100;

  private record Command(BenchmarkCall call, int line) {}

  private final String file;
  private final Notes notes;
  private final OutputTitles titles;

  /** The commands since the last output, the latest first. */
  private final Deque<Command> pending = new ArrayDeque<>();

  /** Whether the last output had several commands before it that could have printed it. */
  private boolean ambiguous;

  /** The command of the last output, which also applies to outputs that follow without one. */
  private @Nullable Command last;

  BenchmarkCommands(String file, Notes notes, OutputTitles titles) {
    this.titles = titles;
    this.file = file;
    this.notes = notes;
  }

  void add(BenchmarkCall call, int line) {
    ambiguous = false;
    pending.addFirst(new Command(call, line));
    if (pending.size() > MAX_PENDING) {
      pending.removeLast();
    }
  }

  /** Applies the settings of the nearest command that is consistent with the output. */
  void pair(BenchmarkOutput output) throws ImportException {
    RowDraft first = output.parts().get(0).row();
    if (ambiguous) {
      throw new ImportException(
          first.source(),
          "several commands are followed by several summaries; put each command directly before its output");
    }
    Command earlier = last;
    if (pending.isEmpty() && earlier != null && output.mayRepeat(earlier.call())) {
      notes.warn(
          file
              + ", line "
              + earlier.line()
              + ": this command also applies to the later summaries that have none");
      apply(output, earlier);
      return;
    }
    List<Command> fitting =
        pending.stream().filter(one -> output.contradiction(one.call()).isEmpty()).toList();
    if (fitting.isEmpty()) {
      last = null;
      output.applyWithoutCommand();
      output.parts().forEach(part -> titles.describe(part.row(), Map.of(), false));
      Command nearest = pending.peekFirst();
      if (nearest != null) {
        first.mismatch(
            "the settings of the command on line "
                + nearest.line()
                + " are not used, because "
                + output.contradiction(nearest.call()).orElseThrow(),
            notes);
      }
    } else {
      apply(output, fitting.get(0));
    }
    ambiguous = fitting.stream().map(Command::call).distinct().count() > 1;
    pending.clear();
  }

  private void apply(BenchmarkOutput output, Command command) throws ImportException {
    String place = file + ", line " + command.line();
    Optional<String> refusal = BenchmarkFlags.refusal(command.call());
    if (refusal.isPresent()) {
      throw new ImportException(place, refusal.get());
    }
    last = command;
    Map<String, String> settings = BenchmarkFlags.withoutKey(command.call());
    boolean repeatable = BenchmarkFlags.isConstant(command.call());
    output.parts().forEach(part -> titles.describe(part.row(), settings, repeatable));
    try {
      output.apply(command.call());
    } catch (IllegalArgumentException e) {
      throw new ImportException(place, String.valueOf(e.getMessage()));
    }
  }
}
