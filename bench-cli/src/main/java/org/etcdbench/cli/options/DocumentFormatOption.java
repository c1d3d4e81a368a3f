package org.etcdbench.cli.options;

import java.util.Locale;
import java.util.function.Supplier;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.PageLimits;
import org.etcdbench.report.write.MarkdownWriter;
import picocli.CommandLine.Option;

/** Options that select text, JSON, a page or Markdown. */
@Heading(Heading.Group.OUTPUT)
public final class DocumentFormatOption {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "Output format: text, json, html or markdown (md). Default: text.")
  private Format format = Format.TEXT;

  @Option(names = "--json", description = "Same as -o json.")
  private boolean json;

  /** The values of {@code --output}. As in {@code report}, Markdown has two names. */
  enum Format {
    TEXT,
    JSON,
    HTML,
    MARKDOWN,
    MD;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public boolean isText() {
    return !json && format == Format.TEXT;
  }

  /** The most rows that the JSON may have. All would make up most of a long page. */
  public int maxRows() {
    return !json && format == Format.HTML ? PageLimits.MAX_LINES : Integer.MAX_VALUE;
  }

  /** The output in any other format. The HTML page embeds the JSON. */
  public SideFiles.Content content(Supplier<Document> page, SideFiles.Content data) {
    if (json || format == Format.JSON) {
      return data;
    }
    return format == Format.HTML
        ? CommandOutput.page(PageLimits.applyTo(page.get()), data)
        : out -> MarkdownWriter.write(page.get(), out);
  }
}
