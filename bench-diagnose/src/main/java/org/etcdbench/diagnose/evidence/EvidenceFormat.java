package org.etcdbench.diagnose.evidence;

/** The formats of evidence. One file may mix them. */
public enum EvidenceFormat {
  ETCDCTL("etcdctl output"),
  METRICS("metrics"),
  FIO("fio output"),
  LOG("log"),
  DATABASE("database");

  private final String noun;

  EvidenceFormat(String noun) {
    this.noun = noun;
  }

  public String noun() {
    return noun;
  }
}
