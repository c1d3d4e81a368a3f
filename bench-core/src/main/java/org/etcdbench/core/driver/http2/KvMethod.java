package org.etcdbench.core.driver.http2;

/** The methods of etcd's KV, Watch and Lock services that the lean driver calls. */
public enum KvMethod {
  /** Writes a key. */
  PUT("Put"),
  /** Reads a key. */
  RANGE("Range"),
  /** Deletes a key. */
  DELETE_RANGE("DeleteRange"),
  /** Runs a conditional transaction. */
  TXN("Txn"),
  /** Streams change events. */
  WATCH("etcdserverpb.Watch", "Watch"),
  /** Waits for a lock. */
  LOCK("v3lockpb.Lock", "Lock"),
  /** Releases a lock. */
  UNLOCK("v3lockpb.Lock", "Unlock");

  private final String path;

  KvMethod(String name) {
    this("etcdserverpb.KV", name);
  }

  KvMethod(String service, String name) {
    this.path = "/" + service + "/" + name;
  }

  String path() {
    return path;
  }
}
