package org.etcdbench.report.doc;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.report.chart.HeatMap;
import org.junit.jupiter.api.Test;

class PageLimitsTest {
  private static List<Block> limited(Block block) {
    return PageLimits.applyTo(Document.of("", List.of(block))).summary();
  }

  private static Table table(int groups, int lines) {
    Table.Body body = new Table.Body("test", nCopies(lines, Table.Line.of("3")));
    return new Table("", "", List.of(Table.Head.text("members")), nCopies(groups, body));
  }

  private static Block.Plots heatMaps(int count, int cells) {
    HeatMap.Row row = new HeatMap.Row("1", nCopies(cells, HeatMap.Cell.BASE));
    HeatMap map = new HeatMap("", "", "", true, nCopies(cells, "1"), List.of(row));
    return new Block.Plots(nCopies(count, Figure.of(map, "heat")));
  }

  @Test
  void leavesWhatFits() {
    assertThat(limited(table(1000, 2))).containsExactly(table(1000, 2));
    assertThat(limited(heatMaps(200, 25))).containsExactly(heatMaps(200, 25));
  }

  @Test
  void cutsATableBetweenItsGroupsAndSaysSo() {
    Block block = limited(new Block.Graphic(() -> List.of(table(1000, 3)), List.of())).get(0);

    assertThat(((Block.Graphic) block).page().get())
        .containsExactly(
            table(666, 3),
            new Block.Prose("This page omits 1,002 more rows; use --full to print all tests."));
  }

  @Test
  void cutsASingleLongGroup() {
    assertThat(limited(table(1, 5000))).hasSize(2).startsWith(table(1, 2000));
  }

  @Test
  void limitsChartsByTheirNumberAndTheirSize() {
    assertThat(limited(heatMaps(201, 1)))
        .containsExactly(heatMaps(200, 1), new Block.Prose("This page omits 1 more chart."));
    assertThat(limited(heatMaps(10, 2500))).startsWith(heatMaps(2, 2500));
  }
}
