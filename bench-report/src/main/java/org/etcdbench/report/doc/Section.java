package org.etcdbench.report.doc;

import java.util.List;

/**
 * A part of the full report. Text formats omit a section that has only charts.
 *
 * @param id its anchor on the page
 * @param intro describes the section on the page; may be empty
 * @param open whether HTML and Markdown show it expanded
 */
public record Section(String id, String title, String intro, boolean open, List<Block> blocks) {
  /** Creates a collapsed section. */
  public Section(String id, String title, String intro, List<Block> blocks) {
    this(id, title, intro, false, blocks);
  }

  Section withBlocks(List<Block> other) {
    return new Section(id, title, intro, open, other);
  }

  public Section opened() {
    return new Section(id, title, intro, true, blocks);
  }
}
