package coffer.node.bucket;

/**
 * The marker of messages between the nodes of a zone, serialized as CBOR by Jackson. None contains
 * a secret.
 */
public interface CborSerializable {}
