/** The text in which configurations are stored: XML documents with their schemas, and ASCII. */
@NullMarked
package coffer.store.text;

import org.jspecify.annotations.NullMarked;
