package org.etcdbench.core.profile;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.events.NodeEvent;

/** Jackson's YAML parser, which also reports the anchors of single values; Jackson drops those. */
final class AnchorParser extends YAMLParser {
  private AnchorParser(IOContext context, int features, int yamlFeatures, Reader reader) {
    super(context, features, yamlFeatures, new LoaderOptions(), null, reader);
  }

  /** Creates a parser that rejects nesting deeper than {@code maxDepth}. */
  static AnchorParser of(String text, int maxDepth) throws IOException {
    Factory factory = new Factory();
    factory.setStreamReadConstraints(
        StreamReadConstraints.builder().maxNestingDepth(maxDepth).build());
    return (AnchorParser) factory.createParser(text);
  }

  /** The anchor that the current value defines, or that it refers to if it is an alias. */
  @Nullable String anchor() {
    return _lastEvent instanceof NodeEvent node ? node.getAnchor() : null;
  }

  private static final class Factory extends YAMLFactory {
    private static final long serialVersionUID = 1L;

    @Override
    protected YAMLParser _createParser(Reader reader, IOContext context) {
      return new AnchorParser(context, _parserFeatures, _yamlParserFeatures, reader);
    }
  }
}
