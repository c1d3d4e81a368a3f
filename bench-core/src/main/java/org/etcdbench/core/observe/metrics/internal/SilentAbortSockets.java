package org.etcdbench.core.observe.metrics.internal;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import javax.net.ssl.SSLSocketFactory;

/**
 * Does for {@code HttpsURLConnection} what {@code SilentAbort} does for Netty. That class connects
 * the socket of {@link #createSocket()}, and then layers TLS over it.
 */
final class SilentAbortSockets extends SSLSocketFactory {
  private final SSLSocketFactory tls;

  SilentAbortSockets(SSLSocketFactory tls) {
    this.tls = tls;
  }

  /** Closes itself if its first read times out, so that TLS cannot send an alert. */
  private static final class PlainSocket extends Socket {
    private boolean answered;

    PlainSocket() {
      super(Proxy.NO_PROXY);
    }

    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
          try {
            int count = in.read(into, offset, length);
            answered = true;
            return count;
          } catch (SocketTimeoutException e) {
            if (!answered) {
              in.close();
            }
            throw e;
          }
        }
      };
    }
  }

  @Override
  public Socket createSocket() {
    return new PlainSocket();
  }

  @Override
  public Socket createSocket(Socket plain, String host, int port, boolean autoClose)
      throws IOException {
    return tls.createSocket(plain, host, port, autoClose);
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return tls.createSocket(host, port);
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return tls.createSocket(host, port, local, localPort);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return tls.createSocket(host, port);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return tls.createSocket(host, port, local, localPort);
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return tls.getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return tls.getSupportedCipherSuites();
  }
}
