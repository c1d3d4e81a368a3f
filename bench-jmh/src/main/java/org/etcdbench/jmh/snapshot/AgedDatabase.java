package org.etcdbench.jmh.snapshot;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.CompactOption;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.PutOption;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;

/**
 * Fills a member as long use would, and unlike a prepared database: values vary in size, a few keys
 * get most of the updates, some are deleted, and a compaction leaves scattered gaps.
 */
public final class AgedDatabase {
  private static final List<String> KINDS =
      List.of("pods", "events", "secrets", "configmaps", "leases");
  private static final int NAMESPACES = 97;
  private static final int OPS_PER_TXN = 100;
  private static final int MAX_VALUE_BYTES = 64 << 10;
  private static final double CREATED_SHARE = 0.45;
  private static final double DELETED_SHARE = 0.05;
  private static final double COMPACTED_SHARE = 0.5;

  private final SplittableRandom random = new SplittableRandom(1);
  private final int medianValueBytes;
  private int keys;

  private AgedDatabase(int medianValueBytes) {
    this.medianValueBytes = medianValueBytes;
  }

  /**
   * The arguments are the member's URL, the size in MB, and the median size of a value in bytes.
   */
  public static void main(String[] args) throws ExecutionException, InterruptedException {
    AgedDatabase database = new AgedDatabase(Integer.parseInt(args[2]));
    long targetBytes = Long.parseLong(args[1]) * 1_000_000;
    try (Client client = Client.builder().endpoints(args[0]).build()) {
      long revision = 0;
      while (client.getMaintenanceClient().statusMember(args[0]).get().getDbSize() < targetBytes) {
        for (int i = 0; i < 50; i++) {
          revision =
              client
                  .getKVClient()
                  .txn()
                  .Then(database.nextOps())
                  .commit()
                  .get()
                  .getHeader()
                  .getRevision();
        }
      }
      client
          .getKVClient()
          .compact(
              (long) (COMPACTED_SHARE * revision),
              CompactOption.builder().withCompactPhysical(true).build())
          .get();
    }
  }

  private Op[] nextOps() {
    Map<Integer, Op> byKey = new LinkedHashMap<>();
    while (byKey.size() < OPS_PER_TXN) {
      boolean created = random.nextDouble() < CREATED_SHARE;
      int number = created ? keys++ : (int) (keys * Math.pow(random.nextDouble(), 3));
      ByteSequence key =
          ByteSequence.from(
              "/registry/"
                  + KINDS.get(number % KINDS.size())
                  + "/team-"
                  + number % NAMESPACES
                  + "/object-"
                  + number,
              StandardCharsets.US_ASCII);
      byKey.put(
          number,
          !created && random.nextDouble() < DELETED_SHARE
              ? Op.delete(key, DeleteOption.DEFAULT)
              : Op.put(key, value(), PutOption.DEFAULT));
    }
    return byKey.values().toArray(Op[]::new);
  }

  private ByteSequence value() {
    byte[] value =
        new byte
            [(int) Math.min(MAX_VALUE_BYTES, medianValueBytes * Math.exp(random.nextGaussian()))];
    random.nextBytes(value);
    return ByteSequence.from(value);
  }
}
