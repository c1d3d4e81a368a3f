package org.etcdbench.core.driver.http2;

/** The methods of etcd's KV and Watch services that the lean driver calls. */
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
  WATCH("Watch", "Watch");

  private final String path;

  KvMethod(String name) {
    this("KV", name);
  }

  KvMethod(String service, String name) {
    this.path = "/etcdserverpb." + service + "/" + name;
  }

  String path() {
    return path;
  }
}
