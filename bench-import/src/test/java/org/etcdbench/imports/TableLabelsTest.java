package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TableLabelsTest {
  private static List<ScenarioResult> rows(String csv) throws ImportException {
    return Fixtures.read("f", csv, "members=3", "operation=put").rows();
  }

  @ParameterizedTest
  @ValueSource(strings = {"410 (+8%)", "410(-0.5 %)", "410 [↑3%]", "**410** (1.2x)", "410/s (−6%)"})
  void aChangeBehindAFigureIsIgnored(String cell) throws ImportException {
    assertThat(Fixtures.figures(rows("clients;QPS\n1;" + cell).get(0)).okPerSec()).isEqualTo(410);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "average 90th Percentile Latency (ms)",
        "Latency at the 90 percentile in milliseconds",
        "TP90 (ms)",
        "90th %ile (ms)"
      })
  void longHeadingsOfPercentilesAreRead(String heading) throws ImportException {
    ImportedFigures figures = Fixtures.figures(rows("QPS;" + heading + "\n5;2").get(0));

    assertThat(figures.quantilesNs()).isEqualTo(Map.of(900, 2e6));
    assertThat(figures.meanNs()).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"key的数量,Key的大小,Value的大小", "键的个数,key 的长度,值的大小 (字节)"})
  void chineseHeadingsAreReadWithParticlesAndSpaces(String headings) throws ImportException {
    ImportedFile file =
        Fixtures.read("f", headings + ",客户端的数量,平均写入 QPS\n5000,8,256,4,400\n", "members=3");

    assertThat(file.warnings()).isEmpty();
    assertThat(Fixtures.figures(file.rows().get(0)).requests()).isEqualTo(5000);
    assertThat(List.of(ScenarioKey.KEY_SIZE, ScenarioKey.VALUE_SIZE, ScenarioKey.CLIENTS))
        .map(key -> file.rows().get(0).key(key).orElse(""))
        .containsExactly("8", "256", "4");
  }

  @Test
  void theColumnThatTellsRowsApartIsTheirVariant() throws ImportException {
    assertThat(rows("Tester;Disk;clients;QPS;CPU\nci;NVMe;1;9;50\nci;HDD;1;3;20"))
        .map(row -> row.scenario().variant())
        .containsExactly("NVMe", "HDD");
    assertThat(rows("Distance;clients;QPS\n1 km;1;9\n900 km;1;3"))
        .map(row -> row.scenario().variant())
        .containsExactly("Distance 1 km", "Distance 900 km");
  }

  @Test
  void aLabelIsNoVariantWhereTheKeysSuffice() throws ImportException {
    assertThat(rows("Disk;clients;QPS\nNVMe;1;9\nHDD;2;3"))
        .map(row -> row.scenario().variant())
        .containsOnlyNulls();
  }

  @Test
  void aFurtherFigureIsNoLabelButIsNamedInTheRefusal() {
    assertThatThrownBy(() -> rows("clients;QPS;CPU\n1;9;50\n1;3;20"))
        .hasMessageContaining("same parameters")
        .hasMessageContaining("'CPU'");
  }

  @ParameterizedTest
  @EnumSource(Operation.class)
  void everyOperationIsReadByItsOwnNames(Operation operation) throws ImportException {
    for (String name : List.of(operation.label(), operation.noun())) {
      assertThat(rows("operation;rate;QPS\n" + name + ";5;5").get(0).scenario().operation())
          .isEqualTo(operation);
    }
  }
}
