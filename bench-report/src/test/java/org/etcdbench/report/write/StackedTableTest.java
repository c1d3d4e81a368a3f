package org.etcdbench.report.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.etcdbench.report.doc.Table;
import org.junit.jupiter.api.Test;

class StackedTableTest {
  private static Table table(int columns, String cell) {
    return Table.of(
        "",
        "",
        Collections.nCopies(columns, "head"),
        1,
        List.of(Collections.nCopies(columns, cell)));
  }

  @Test
  void stacksIntervalsOnlyIfTheyDoNotFitAPhone() {
    assertThat(StackedTable.applies(table(3, "-31% to -8%"))).isFalse();
    assertThat(StackedTable.applies(table(4, "-31% to -8%"))).isTrue();
  }

  @Test
  void bareNumbersKeepTheirColumns() {
    assertThat(StackedTable.applies(table(12, "1,234.5"))).isFalse();
  }

  @Test
  void aHeadingStaysInsideItsString() {
    Table table = Table.of("", "", List.of("test", "p99", "Ann's\nrun\\"), 1, List.of());

    assertThat(StackedTable.variables(table)).isEqualTo("--h2:'p99';--h3:'Ann\\'s run\\\\'");
  }
}
