package org.etcdbench.core.util;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileSystemTypesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"nfs", "nfs4", "cifs", "ceph", "lustre", "gpfs", "fuse.sshfs", "ext4,nfs4"})
  void warnsAboutDataOnAFileServer(String types) {
    assertThat(FileSystemTypes.networkWarning(types)).get().asString().contains("dir=");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ext4", "xfs,btrfs", "nfsd", "tmpfs"})
  void acceptsLocalFileSystems(String types) {
    assertThat(FileSystemTypes.networkWarning(types)).isEmpty();
  }
}
