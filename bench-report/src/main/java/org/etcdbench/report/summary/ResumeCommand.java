package org.etcdbench.report.summary;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.BenchResult;

/** The command that continues a result. */
public final class ResumeCommand {

  private static final String OPTION = "--resume ";

  /** A result does not record its directory, so commands assume the default folder. */
  private static final String DEFAULT_FOLDER = "results/";

  private ResumeCommand() {}

  /** The command for a result in the default folder. */
  public static String of(BenchResult result) {
    List<String> words = new ArrayList<>(List.of(NextRun.RUN + inDefaultFolder(result.id())));
    words.addAll(NextRun.clusterOptions(result));
    return String.join(" ", words);
  }

  /** Replaces the default folder with a result's real directory, in a text with such commands. */
  public static String locate(String text, Path directory) {
    return text.replace(
        inDefaultFolder(String.valueOf(directory.getFileName())),
        OPTION + NextRun.quoted(directory.toString()));
  }

  private static String inDefaultFolder(String id) {
    return OPTION + NextRun.quoted(DEFAULT_FOLDER + id);
  }
}
