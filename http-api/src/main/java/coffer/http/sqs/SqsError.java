package coffer.http.sqs;

/** The errors of SQS by their names in the JSON protocol. */
enum SqsError {
  AccessDeniedException(403, "AccessDenied"),
  BatchEntryIdsNotDistinct(400, "AWS.SimpleQueueService.BatchEntryIdsNotDistinct"),
  EmptyBatchRequest(400, "AWS.SimpleQueueService.EmptyBatchRequest"),
  InvalidAction(400, "InvalidAction"),
  InvalidAddress(404, "InvalidAddress"),
  InvalidAttributeName(400, "InvalidAttributeName"),
  InvalidAttributeValue(400, "InvalidAttributeValue"),
  InvalidBatchEntryId(400, "AWS.SimpleQueueService.InvalidBatchEntryId"),
  InvalidParameterValueException(400, "InvalidParameterValue"),
  MissingRequiredParameterException(400, "MissingParameter"),
  OverLimit(403, "OverLimit"),
  QueueDoesNotExist(400, "AWS.SimpleQueueService.NonExistentQueue"),
  QueueNameExists(400, "QueueAlreadyExists"),
  ReceiptHandleIsInvalid(404, "ReceiptHandleIsInvalid"),
  SerializationException(400, "SerializationException"),
  TooManyEntriesInBatchRequest(400, "AWS.SimpleQueueService.TooManyEntriesInBatchRequest"),
  UnsupportedOperation(400, "AWS.SimpleQueueService.UnsupportedOperation");

  private final int status;
  private final String code;

  SqsError(int status, String code) {
    this.status = status;
    this.code = code;
  }

  int status() {
    return status;
  }

  /** The name in the query protocol, which SDKs show for both. */
  String code() {
    return code;
  }
}
