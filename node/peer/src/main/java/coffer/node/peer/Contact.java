package coffer.node.peer;

/** What the calls to a node have shown lately, those of all kinds together. */
public enum Contact {
  /** It answers, though perhaps not every call in time; or it has not been called. */
  ANSWERING,
  /** It has answered nothing for seconds, not even probes: it is frozen or cut off. */
  SILENT,
  /** Nothing accepts connections at its address, another node does, or it has been removed. */
  REFUSING
}
