package org.etcdbench.cluster.metrics;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.etcdbench.core.time.Time;

/**
 * Fetches metrics and profiles over persistent connections. Uses blocking I/O, which takes a third
 * of the CPU time of the JDK's asynchronous client for pages of this size. Thread-safe.
 */
public final class PageClient {
  private static final int OK = 200;
  private static final int CHUNK_BYTES = 1 << 16;
  private static final long IDLE_SECONDS = 5;

  /** A shared, mostly idle pool with one thread per concurrent request. */
  private static final ExecutorService THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          task -> {
            Thread thread = new Thread(task, "metrics");
            thread.setDaemon(true);
            return thread;
          });

  private final Time time;
  private final Duration timeout;

  /** Reused because the JDK's keep-alive cache is keyed by socket factory. */
  private final SSLSocketFactory sockets;

  /** Creates a client whose timeout covers a whole request, from connecting to the last byte. */
  public PageClient(Time time, Duration timeout, SSLContext tls) {
    this.time = time;
    this.timeout = timeout;
    this.sockets = tls.getSocketFactory();
  }

  /** A raw HTTP response. */
  public static final class Response {
    private final long nowNs;
    private final int status;
    private final String encoding;
    private final byte[] body;

    private Response(long nowNs, int status, String encoding, byte[] body) {
      this.nowNs = nowNs;
      this.status = status;
      this.encoding = encoding;
      this.body = body;
    }

    /** The monotonic time at which the last byte arrived. */
    public long nowNs() {
      return nowNs;
    }

    /** The HTTP status code. */
    public int status() {
      return status;
    }

    /** The body size before decompression. */
    public int sizeBytes() {
      return body.length;
    }

    /** The text of the page. */
    public String text() throws IOException {
      return new String(bytes(), StandardCharsets.UTF_8);
    }

    /** The content of the page. */
    public byte[] bytes() throws IOException {
      if (status != OK) {
        throw new IOException("HTTP status " + status);
      }
      return switch (encoding) {
        case "identity" -> body;
        case "gzip" -> {
          try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
            yield in.readAllBytes();
          }
        }
        default -> throw new IOException("unexpected content encoding: " + encoding);
      };
    }
  }

  /** Fetches a page asynchronously, subject to the timeout. */
  public CompletableFuture<Response> fetch(URI url) {
    return CompletableFuture.supplyAsync(
            () -> {
              try {
                return read(url);
              } catch (IOException e) {
                throw new CompletionException(e);
              }
            },
            THREADS)
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  private Response read(URI url) throws IOException {
    long startedNs = time.nanoTime();
    HttpURLConnection http = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
    if (http instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(sockets);
    }
    http.setConnectTimeout((int) timeout.toMillis());
    http.setReadTimeout((int) timeout.toMillis());
    http.setInstanceFollowRedirects(false);
    http.setUseCaches(false);
    http.setRequestProperty("Accept", "text/plain;version=0.0.4");
    if (!Loopback.is(url)) {
      // Remote members only: compression costs the member more CPU than rendering the page.
      http.setRequestProperty("Accept-Encoding", "gzip");
    }
    int status = status(http);
    String encoding = http.getContentEncoding();
    byte[] body = body(http, status, startedNs);
    return new Response(time.nanoTime(), status, encoding == null ? "identity" : encoding, body);
  }

  private static int status(HttpURLConnection http) throws IOException {
    try {
      return http.getResponseCode();
    } catch (IOException e) {
      // the JDK leaves the socket open if a handshake times out
      http.disconnect();
      throw e;
    }
  }

  /** Reads the whole body within the timeout, so that the connection can be reused. */
  private byte[] body(HttpURLConnection http, int status, long startedNs) throws IOException {
    try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
      if (in == null) {
        return new byte[0];
      }
      ByteArrayOutputStream body = new ByteArrayOutputStream(CHUNK_BYTES);
      byte[] chunk = new byte[CHUNK_BYTES];
      for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
        body.write(chunk, 0, read);
        if (time.nanoTime() - startedNs > timeout.toNanos()) {
          http.disconnect();
          throw new SocketTimeoutException("timed out reading metrics");
        }
      }
      return body.toByteArray();
    }
  }
}
