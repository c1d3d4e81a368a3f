package org.etcdbench.core.driver;

import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.testing.tier.EtcdVersions;

/** The driver contract with TLS and tokens. {@link AccessIT} covers other etcd versions. */
abstract class SecuredEtcdDriverContract extends EtcdDriverContract {

  static List<String> versions() {
    return List.of(EtcdVersions.DEFAULT);
  }

  @Override
  LocalSettings settings(EtcdBinary etcd, Path root) {
    return EtcdForTests.secured(etcd, root, new LocalSecurity(true, true, root.resolve("tls")));
  }
}
