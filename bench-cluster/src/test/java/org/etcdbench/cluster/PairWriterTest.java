package org.etcdbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.RequestOp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PairWriterTest {
  private final List<String> written = new ArrayList<>();
  private int refused;

  /** Simulates a member with these transaction limits. */
  private boolean commit(List<RequestOp> puts, int maxOps, int maxBytes) {
    int bytes = puts.stream().mapToInt(RequestOp::getSerializedSize).sum();
    if (puts.size() > 1 && (puts.size() > maxOps || bytes > maxBytes)) {
      refused++;
      return false;
    }
    puts.forEach(put -> written.add(put.getRequestPut().getKey().toStringUtf8()));
    return true;
  }

  @ParameterizedTest
  @CsvSource({
    "128, 1500000, 10, 0",
    "99, 1500000, 10, 1",
    "1, 1500000, 10, 6",
    "128, 30000, 1000, 2",
    "128, 500, 1000, 6"
  })
  void writesAllPairsInOrderUnderAnyBatchLimit(
      int maxOps, int maxBytes, int valueBytes, int refusals) throws Exception {
    new PairWriter(puts -> commit(puts, maxOps, maxBytes))
        .write(
            1_001,
            number -> Long.toString(number).getBytes(StandardCharsets.UTF_8),
            number -> new byte[valueBytes]);

    assertThat(written)
        .containsExactlyElementsOf(IntStream.range(0, 1_001).mapToObj(String::valueOf).toList());
    // a rejected batch size is not tried again
    assertThat(refused).isEqualTo(refusals);
  }
}
