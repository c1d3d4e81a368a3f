package samples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;

/** The application code that the samples measure. */
final class Counters {
  private Counters() {}

  /** Adds 1 to a counter, and starts again if another client changed it in between. */
  static void increment(Client client, String name) throws Exception {
    KV kv = client.getKVClient();
    ByteSequence key = ByteSequence.from(name, UTF_8);
    boolean swapped = false;
    while (!swapped) {
      var found = kv.get(key).get().getKvs();
      long revision = found.isEmpty() ? 0 : found.get(0).getModRevision();
      long count = found.isEmpty() ? 0 : Long.parseLong(found.get(0).getValue().toString(UTF_8));
      Cmp unchanged = new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(revision));
      Op write = Op.put(key, ByteSequence.from(Long.toString(count + 1), UTF_8), PutOption.DEFAULT);
      swapped = kv.txn().If(unchanged).Then(write).commit().get().isSucceeded();
    }
  }
}
