package coffer.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Event;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.BatchResultErrorEntry;
import software.amazon.awssdk.services.sqs.model.ChangeMessageVisibilityBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;
import software.amazon.awssdk.services.sqs.model.QueueNameExistsException;
import software.amazon.awssdk.services.sqs.model.ReceiptHandleIsInvalidException;
import software.amazon.awssdk.services.sqs.model.UnsupportedOperationException;

/** The SQS API, from a bucket's write to its consumer. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class QueuesIT {
  private StartedServer server;
  private S3Client s3;
  private SqsClient sqs;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    server = StartedServer.embeddedWithGuest(folder);
    s3 = server.s3();
    sqs =
        SqsClient.builder()
            .endpointOverride(server.endpoint())
            .region(Region.of(StartedServer.REGION))
            .credentialsProvider(StartedServer.credentials())
            .build();
  }

  @AfterAll
  void stop() throws Exception {
    sqs.close();
    s3.close();
    server.close();
  }

  @Test
  void consumersGetTheEventsOfTheirBuckets() throws Exception {
    var output = new PythonScript("test_queues.py").run(server, server.endpoint());
    assertTrue(output.contains("Ran 11 tests"), output);
  }

  /** The SDK checks the MD5 of each body, which the rule's id takes beyond ASCII. */
  @Test
  void javaSdkPollsAndDeletes() {
    var url = sqs.createQueue(b -> b.queueName("java")).queueUrl();
    var attributes =
        sqs.getQueueAttributes(b -> b.queueUrl(url).attributeNames(QueueAttributeName.ALL));
    assertEquals(attributes.attributesAsStrings().size(), attributes.attributes().size());
    var rule =
        QueueConfiguration.builder()
            .id("ключ 🐈")
            .queueArn(attributes.attributes().get(QueueAttributeName.QUEUE_ARN))
            .events(Event.S3_OBJECT_CREATED)
            .build();
    s3.createBucket(b -> b.bucket("java"));
    s3.putBucketNotificationConfiguration(
        b ->
            b.bucket("java")
                .skipDestinationValidation(true)
                .notificationConfiguration(rules -> rules.queueConfigurations(rule)));

    var poll =
        CompletableFuture.supplyAsync(
            () ->
                sqs.receiveMessage(
                    b ->
                        b.queueUrl(url)
                            .waitTimeSeconds(20)
                            .messageSystemAttributeNames(MessageSystemAttributeName.ALL)));
    s3.putObject(b -> b.bucket("java").key("cat"), RequestBody.empty());
    var message = poll.join().messages().getFirst();
    assertTrue(message.body().contains("ключ"), message.body());
    assertEquals(
        "1", message.attributes().get(MessageSystemAttributeName.APPROXIMATE_RECEIVE_COUNT));

    var deleted =
        sqs.deleteMessageBatch(
            b ->
                b.queueUrl(url)
                    .entries(deletion("real", message.receiptHandle()), deletion("made-up", "x")));
    assertEquals("real", deleted.successful().getFirst().id());
    assertEquals(
        List.of(true), deleted.failed().stream().map(BatchResultErrorEntry::senderFault).toList());
    var release =
        ChangeMessageVisibilityBatchRequestEntry.builder()
            .id("a")
            .receiptHandle(message.receiptHandle())
            .visibilityTimeout(0)
            .build();
    var late = sqs.changeMessageVisibilityBatch(b -> b.queueUrl(url).entries(release));
    assertEquals("ReceiptHandleIsInvalid", late.failed().getFirst().code());
  }

  private static DeleteMessageBatchRequestEntry deletion(String id, String handle) {
    return DeleteMessageBatchRequestEntry.builder().id(id).receiptHandle(handle).build();
  }

  @Test
  void javaSdkKnowsTheErrorsByTheirTypes() {
    var url = sqs.createQueue(b -> b.queueName("errors")).queueUrl();
    var other = Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "1");
    assertThrows(
        QueueNameExistsException.class,
        () -> sqs.createQueue(b -> b.queueName("errors").attributes(other)));
    assertThrows(QueueDoesNotExistException.class, () -> sqs.getQueueUrl(b -> b.queueName("no")));
    assertThrows(
        ReceiptHandleIsInvalidException.class,
        () -> sqs.deleteMessage(b -> b.queueUrl(url).receiptHandle("x")));
    assertThrows(
        UnsupportedOperationException.class,
        () -> sqs.sendMessage(b -> b.queueUrl(url).messageBody("x")));
  }
}
