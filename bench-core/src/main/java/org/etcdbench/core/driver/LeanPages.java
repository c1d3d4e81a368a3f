package org.etcdbench.core.driver;

import io.grpc.Status;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.driver.http2.PageEnd;
import org.etcdbench.core.driver.http2.PinnedChannel;
import org.etcdbench.core.driver.http2.RequestShape;
import org.etcdbench.core.driver.http2.UnaryCall;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;

/** A paginated list, which reads every page at the revision of the first. */
final class LeanPages extends UnaryCall {
  private final PinnedChannel channel;
  private final LeanLoop loop;
  private final Request request;
  private final Completion completion;
  private PageEnd end;
  private long revision;

  LeanPages(PinnedChannel channel, LeanLoop loop, Request request, Completion completion) {
    this.channel = channel;
    this.loop = loop;
    this.request = request;
    this.completion = completion;
    this.end = new PageEnd(request.key().length);
  }

  /** Reads all pages starting at {@code from}. */
  void read(byte[] from) {
    Request.Page page = Objects.requireNonNull(request.page(), "a list without a page");
    askPage(
        RequestShape.past(from.length, page.end(), page.limit(), request.serializable(), revision),
        from,
        end);
    channel.submit(this);
  }

  @Override
  protected void succeeded(boolean found) {
    Optional<byte[]> next = end.nextKey();
    if (next.isEmpty() && !request.keysMayMiss()) {
      completion.failed(Outcome.MISSING_KEY, "the key does not exist");
    } else if (next.isPresent() && end.more()) {
      revision = revision == 0 ? end.revision().orElse(0) : revision;
      end = new PageEnd(next.get().length);
      read(next.get());
    } else {
      completion.succeeded();
    }
  }

  @Override
  protected void failed(Status status) {
    loop.failed(sentToken(), status);
    completion.failed(GrpcFailures.outcome(status), GrpcFailures.message(status));
  }
}
