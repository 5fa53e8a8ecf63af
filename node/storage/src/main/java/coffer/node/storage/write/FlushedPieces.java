package coffer.node.storage.write;

import coffer.node.peer.Member;
import java.util.List;

/**
 * The pieces of a blob that are on their drives.
 *
 * @param holders the node of each piece
 * @param needed the number of pieces that a read needs
 */
record FlushedPieces(List<Member> holders, int needed) {}
