package coffer.bench.work;

/** The kinds of operations: a request to S3, or a multipart upload. */
public enum Operation {
  PUT,
  GET,
  HEAD,
  DELETE,
  LIST,
  RANGE,
  MULTIPART,
  SESSION
}
