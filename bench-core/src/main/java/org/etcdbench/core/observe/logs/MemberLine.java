package org.etcdbench.core.observe.logs;

/** An entry that is held back, with the name of its member. */
record MemberLine(String member, LogEntry entry) {}
