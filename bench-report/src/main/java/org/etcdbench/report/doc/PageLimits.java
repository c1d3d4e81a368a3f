package org.etcdbench.report.doc;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.util.Subsets;

/**
 * Shortens the long tables, lists and series of charts of a document, so that a browser can still
 * lay out the page of a result with thousands of tests. Each cut is stated where it is made.
 */
public final class PageLimits {
  /** For each table and list. */
  public static final int MAX_LINES = 2000;

  /** For the points, cells and rows of adjacent charts. Each takes about 300 bytes. */
  static final int MAX_MARKS = 5000;

  static final int MAX_CHARTS = 200;

  private PageLimits() {}

  public static Document applyTo(Document document) {
    return new Document(
        document.title(),
        document.context(),
        limited(document.summary()),
        () ->
            document.sections().get().stream()
                .map(section -> section.withBlocks(limited(section.blocks())))
                .toList());
  }

  private static List<Block> limited(List<Block> blocks) {
    return blocks.stream().flatMap(PageLimits::limited).toList();
  }

  private static Stream<Block> limited(Block block) {
    if (block instanceof Table table) {
      return table(table);
    } else if (block instanceof Block.Plots plots) {
      return plots(plots.figures());
    } else if (block instanceof Block.Items list) {
      return list(list.items(), Block.Items::new);
    } else if (block instanceof Block.Notes list) {
      return list(list.notes(), Block.Notes::new);
    } else if (block instanceof Block.Graphic graphic) {
      return Stream.of(new Block.Graphic(() -> limited(graphic.page().get()), graphic.text()));
    } else if (block instanceof Block.Fitted fitted) {
      return Stream.of(
          new Block.Fitted(limited(fitted.full()), fitted.variants(), fitted.variant()));
    } else if (block instanceof Block.Group group) {
      return Stream.of(new Block.Group(group.title(), limited(group.blocks())));
    } else if (block instanceof Block.Folded folded) {
      return Stream.of(new Block.Folded(folded.title(), limited(folded.blocks())));
    } else if (block instanceof Block.Answer answer) {
      return Stream.of(answer.withEvidence(limited(answer.evidence())));
    }
    return Stream.of(block);
  }

  private static <T> Stream<Block> list(List<T> items, Function<List<T>, Block> block) {
    return noted(block.apply(Subsets.first(items, MAX_LINES)), items.size() - MAX_LINES, "item");
  }

  /** Keeps a group of rows whole, unless it is the first. */
  private static Stream<Block> table(Table table) {
    List<Table.Body> shown = new ArrayList<>();
    int lines = 0;
    for (Table.Body body : table.bodies()) {
      if (lines > 0 && lines + body.lines().size() > MAX_LINES) {
        break;
      }
      shown.add(new Table.Body(body.label(), Subsets.first(body.lines(), MAX_LINES)));
      lines += Math.min(body.lines().size(), MAX_LINES);
    }
    int all = table.bodies().stream().mapToInt(body -> body.lines().size()).sum();
    return noted(
        new Table(table.caption(), table.note(), table.heads(), shown), all - lines, "row");
  }

  private static Stream<Block> plots(List<Figure> figures) {
    List<Figure> shown = new ArrayList<>();
    int marks = 0;
    for (Figure figure : Subsets.first(figures, MAX_CHARTS)) {
      if (marks < MAX_MARKS) {
        shown.add(figure);
        marks += figure.chart().markCount();
      }
    }
    int omitted = figures.size() - shown.size();
    return omitted == 0
        ? Stream.of(new Block.Plots(shown))
        : Stream.of(new Block.Plots(shown), new Block.Prose(omission(omitted, "chart") + "."));
  }

  private static Stream<Block> noted(Block shown, int omitted, String noun) {
    return omitted <= 0
        ? Stream.of(shown)
        : Stream.of(
            shown, new Block.Prose(omission(omitted, noun) + "; use --full to print all tests."));
  }

  private static String omission(int count, String noun) {
    return "This page omits " + Units.groupedCount(count, "more " + noun);
  }
}
