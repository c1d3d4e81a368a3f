package org.etcdbench.cluster.grpc;

import io.netty.handler.ssl.SslContext;
import org.etcdbench.core.access.TlsMaterial;
import org.jspecify.annotations.Nullable;

/** A lazily created TLS context. Thread-safe. */
public final class TlsOnDemand {
  private final TlsMaterial material;
  private final TlsProvider provider;
  private @Nullable SslContext context;

  public TlsOnDemand(TlsMaterial material, TlsProvider provider) {
    this.material = material;
    this.provider = provider;
  }

  public synchronized SslContext context() {
    SslContext made = context;
    if (made == null) {
      made = provider.context(material);
      context = made;
    }
    return made;
  }
}
