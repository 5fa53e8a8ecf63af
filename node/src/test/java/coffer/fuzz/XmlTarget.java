package coffer.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import coffer.http.batch.request.JobRequest;
import coffer.http.error.S3Exception;
import coffer.http.s3.configuration.InventoryConfiguration;
import coffer.http.wire.XmlBodies;
import coffer.store.StoreException;
import coffer.store.text.XmlSchema;

/** A request body of the schema that its root element names, or the request of a job. */
public final class XmlTarget implements FuzzTarget {
  @Override
  public boolean accepts(byte[] input) throws IllegalAccessException {
    var text = new String(input, UTF_8);
    try {
      if (text.contains("<CreateJobRequest")) {
        JobRequest.read(input);
      } else if (text.contains("<InventoryConfiguration")) {
        InventoryConfiguration.read(input);
      } else {
        schema(text).read(input);
      }
      return true;
    } catch (StoreException | S3Exception refused) {
      return false;
    }
  }

  private static XmlSchema schema(String text) throws IllegalAccessException {
    for (var field : XmlBodies.class.getFields()) {
      if (field.get(null) instanceof XmlSchema schema && text.contains("<" + schema.name())) {
        return schema;
      }
    }
    return XmlBodies.DELETE;
  }
}
