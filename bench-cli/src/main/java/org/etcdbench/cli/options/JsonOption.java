package org.etcdbench.cli.options;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import org.etcdbench.report.text.JsonText;
import picocli.CommandLine.Option;

/** Whether an answer is for people or for scripts. */
@Heading(Heading.Group.OUTPUT)
public final class JsonOption {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "Output format: text or json. Default: text.")
  private Format format = Format.TEXT;

  @Option(names = "--json", description = "Same as -o json.")
  private boolean json;

  /** What the option takes. */
  public enum Format {
    TEXT,
    JSON;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public boolean asked() {
    return json || format == Format.JSON;
  }

  /** Prints maps, lists and plain values. */
  public static void print(Map<String, ?> answer, PrintWriter out) {
    out.print(JsonText.of(answer));
    out.flush();
  }
}
