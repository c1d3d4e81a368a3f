package org.etcdbench.cli;

import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.diagnose.evidence.Diagnoser;
import org.etcdbench.diagnose.evidence.EvidenceFormat;
import picocli.CommandLine;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Points to {@code diagnose} when another command refuses a file that it can judge. */
final class DiagnoseHint {
  private DiagnoseHint() {}

  /** Returns a line for the first such operand of the command. */
  static Optional<String> of(CommandLine command, String program) {
    String name = command.getCommandName();
    if (name.equals("diagnose")) {
      return Optional.empty();
    }
    for (PositionalParamSpec operand : command.getParseResult().matchedPositionalsSet()) {
      for (String file : operand.originalStringValues()) {
        Optional<EvidenceFormat> format =
            formats(new File(file)).stream()
                .filter(one -> one != EvidenceFormat.LOG || !name.equals("logs"))
                .findFirst();
        if (format.isPresent()) {
          return Optional.of(
              "To judge the "
                  + format.get().noun()
                  + " in it, run: "
                  + program
                  + " diagnose "
                  + ShellWords.quoted(file));
        }
      }
    }
    return Optional.empty();
  }

  private static Set<EvidenceFormat> formats(File file) {
    // opening a pipe again would block, and a result has members' status in its own form
    if (!file.isFile() || file.getName().equals(ResultStore.RUN_JSON)) {
      return Set.of();
    }
    try (BufferedInputStream in = new BufferedInputStream(new FileInputStream(file))) {
      return Diagnoser.formatsIn(in);
    } catch (IOException e) {
      return Set.of();
    }
  }
}
