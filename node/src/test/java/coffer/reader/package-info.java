/**
 * A reader of a store's files that was written from {@code docs/design/formats.md}, and uses no
 * class of Coffer. Tests give it a leaked root key to show what that key still opens.
 *
 * <p>It searches the bytes of all files instead of opening databases, so it also finds deleted rows
 * and blobs that remain in logs, tables and journals. Begin with {@link coffer.reader.StoreReader}.
 */
package coffer.reader;
