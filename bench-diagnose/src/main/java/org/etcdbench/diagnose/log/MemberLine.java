package org.etcdbench.diagnose.log;

import org.etcdbench.core.observe.log.LogEntry;

/** An entry that is held back, with the name of its member. */
record MemberLine(String member, LogEntry entry) {}
