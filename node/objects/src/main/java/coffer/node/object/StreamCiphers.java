package coffer.node.object;

import coffer.kms.envelope.ChecksumKey;
import coffer.kms.envelope.CustomerKey;
import coffer.kms.envelope.DataKey;
import coffer.kms.envelope.DataKeys;
import coffer.kms.envelope.DataKeys.IssuedDataKey;
import coffer.kms.envelope.DualLayerDecryptor;
import coffer.kms.envelope.DualLayerEncryptor;
import coffer.kms.envelope.KeyBinding;
import coffer.kms.envelope.SealedKey;
import coffer.kms.envelope.SegmentDecryptor;
import coffer.kms.envelope.SegmentEncryptor;
import coffer.kms.envelope.StreamDecryptor;
import coffer.kms.envelope.StreamEncryptor;
import coffer.kms.envelope.StreamHeader;
import coffer.kms.envelope.TamperedException;
import coffer.node.index.record.Extent;
import coffer.node.index.record.SealedChecksums;
import coffer.node.index.record.StreamOrigin;
import coffer.stage.Span;
import coffer.stage.Step;
import coffer.store.Failure;
import coffer.store.StoreException;
import coffer.store.bucket.Bucket;
import coffer.store.checksum.Checksum;
import coffer.store.object.Requester;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The ciphers of streams, each with data keys of its own: one, or two for DSSE-KMS, whose wrapped
 * keys have equal lengths and are concatenated. For SSE-C the client's key wraps them, otherwise
 * the key service does.
 */
final class StreamCiphers {
  private final DataKeys keys;
  private final ChecksumKeys checksumKeys;

  StreamCiphers(DataKeys keys, ChecksumKeys checksumKeys) {
    this.keys = keys;
    this.checksumKeys = checksumKeys;
  }

  /**
   * The encryptor of a new stream.
   *
   * @param wrappedKeys for later decryption, see {@link Extent#wrappedKey}
   * @param checksumKey empty under SSE-S3
   */
  record Fresh(StreamEncryptor encryptor, byte[] wrappedKeys, Optional<ChecksumKey> checksumKey) {}

  /**
   * Creates the cipher of a new stream.
   *
   * @param under the sealed key that wraps the data keys
   */
  CompletionStage<Fresh> fresh(SealedKey under, KeyBinding binding, Requester requester) {
    return Span.begin(Step.KMS).until(encryptor(under, binding, requester));
  }

  private CompletionStage<Fresh> encryptor(
      SealedKey under, KeyBinding binding, Requester requester) {
    var caller = requester.principal();
    return switch (under.purpose()) {
      case STORE, BUCKET_KEY, OBJECT_KEY ->
          keys.issue(under, binding, caller).thenApply(issued -> once(under, issued, binding));
      case CUSTOMER_KEY ->
          customerKey(requester).thenApply(key -> once(under, key.issue(under, binding), binding));
      case DUAL_LAYER_KEY ->
          keys.issue(under, binding, caller)
              .thenCombine(
                  keys.issue(under, binding, caller),
                  (inner, outer) -> {
                    try (var innerKey = inner.key();
                        var outerKey = outer.key()) {
                      return new Fresh(
                          new DualLayerEncryptor(innerKey, outerKey, binding),
                          joined(inner.wrapped(), outer.wrapped()),
                          checksumKey(under, innerKey, outerKey));
                    }
                  });
    };
  }

  /** The form in which a new stream keeps its checksum. The level may rise during a long write. */
  Checksum kept(Checksum checksum, SealedKey under, Fresh fresh) {
    return checksumKeys.seals(under)
        ? SealedChecksums.seal(fresh.checksumKey().orElseThrow(), checksum)
        : checksum;
  }

  private static Fresh once(SealedKey under, IssuedDataKey issued, KeyBinding binding) {
    try (var key = issued.key()) {
      return new Fresh(
          new SegmentEncryptor(key, binding), issued.wrapped(), checksumKey(under, key));
    }
  }

  private static Optional<ChecksumKey> checksumKey(SealedKey under, DataKey... layers) {
    return under.purpose() == SealedKey.Purpose.STORE
        ? Optional.empty()
        : Optional.of(ChecksumKey.of(layers));
  }

  /** The customer's key; its presence and correctness were checked before. */
  private static CompletionStage<CustomerKey> customerKey(Requester requester) {
    return requester
        .customerKey()
        .map(CompletableFuture::completedStage)
        .orElseGet(
            () -> CompletableFuture.failedStage(new StoreException(Failure.INVALID_REQUEST)));
  }

  private static byte[] joined(byte[] inner, byte[] outer) {
    var both = Arrays.copyOf(inner, inner.length + outer.length);
    System.arraycopy(outer, 0, both, inner.length, outer.length);
    return both;
  }

  /**
   * Creates the cipher of a stored stream. Fails with InternalError when keys, header and binding
   * do not match.
   */
  CompletionStage<StreamDecryptor> open(Bucket bucket, Extent extent, Requester requester) {
    return Span.begin(Step.KMS).until(decryptor(bucket, extent, requester));
  }

  /**
   * As {@link #open}, for short streams under one sealed key. Only one of the results may be used
   * at a time.
   */
  CompletionStage<List<StreamDecryptor>> openAll(
      Bucket bucket, List<Extent> extents, Requester requester) {
    if (extents.size() == 1) {
      return open(bucket, extents.getFirst(), requester).thenApply(List::of);
    }
    var bindings = extents.stream().map(extent -> binding(bucket, extent)).toList();
    var wrapped = extents.stream().map(Extent::wrappedKey).toList();
    return Span.begin(Step.KMS)
        .until(
            keys.openAll(extents.getFirst().sealedKey(), wrapped, bindings, requester.principal()))
        .thenApply(
            opened -> {
              var factory = SegmentDecryptor.sharingACipher();
              return IntStream.range(0, extents.size())
                  .mapToObj(
                      at ->
                          proved(
                              extents.get(at),
                              () ->
                                  once(factory, extents.get(at), opened.get(at), bindings.get(at))))
                  .toList();
            });
  }

  /**
   * Whether {@link #openAll} takes several streams under this key: those of directory buckets,
   * where logs are.
   */
  static boolean opensTogether(SealedKey under) {
    return under.purpose() != SealedKey.Purpose.CUSTOMER_KEY
        && under.purpose() != SealedKey.Purpose.DUAL_LAYER_KEY;
  }

  private static KeyBinding binding(Bucket bucket, Extent extent) {
    return new KeyBinding(StreamOrigin.bucketId(extent, bucket.id()), extent.streamId());
  }

  private CompletionStage<StreamDecryptor> decryptor(
      Bucket bucket, Extent extent, Requester requester) {
    var under = extent.sealedKey();
    var binding = binding(bucket, extent);
    var wrapped = extent.wrappedKey();
    var caller = requester.principal();
    return switch (under.purpose()) {
      case STORE, BUCKET_KEY, OBJECT_KEY ->
          keys.open(under, wrapped, binding, caller)
              .thenApply(key -> proved(extent, () -> once(extent, key, binding)));
      case CUSTOMER_KEY ->
          customerKey(requester)
              .thenApply(
                  key ->
                      proved(
                          extent, () -> once(extent, key.open(under, wrapped, binding), binding)));
      case DUAL_LAYER_KEY -> {
        int half = wrapped.length / 2;
        var inner = Arrays.copyOf(wrapped, half);
        var outer = Arrays.copyOfRange(wrapped, half, wrapped.length);
        yield keys.open(under, inner, binding, caller)
            .thenCombine(
                keys.open(under, outer, binding, caller),
                (innerKey, outerKey) ->
                    proved(extent, () -> twice(extent, innerKey, outerKey, binding)));
      }
    };
  }

  /** Wraps the data keys of a stream under another sealed key; the stream stays as it is. */
  CompletionStage<byte[]> rewrap(
      Bucket bucket, Extent extent, SealedKey under, Requester requester) {
    var binding = binding(bucket, extent);
    var caller = requester.principal();
    Function<byte[], CompletionStage<byte[]>> rewrap =
        layer ->
            keys.open(extent.sealedKey(), layer, binding, caller)
                .thenCompose(
                    key ->
                        keys.wrap(under, key, binding, caller).whenComplete((_, _) -> key.close()));
    var wrapped = extent.wrappedKey();
    if (extent.sealedKey().purpose() != SealedKey.Purpose.DUAL_LAYER_KEY) {
      return rewrap.apply(wrapped);
    }
    int half = wrapped.length / 2;
    return rewrap
        .apply(Arrays.copyOf(wrapped, half))
        .thenCombine(
            rewrap.apply(Arrays.copyOfRange(wrapped, half, wrapped.length)), StreamCiphers::joined);
  }

  private static StreamDecryptor once(Extent extent, DataKey opened, KeyBinding binding) {
    return once(SegmentDecryptor::new, extent, opened, binding);
  }

  private static StreamDecryptor once(
      SegmentDecryptor.Factory factory, Extent extent, DataKey opened, KeyBinding binding) {
    try (var key = opened) {
      return factory.of(StreamHeader.decode(StreamOrigin.header(extent)), key, binding);
    }
  }

  private static StreamDecryptor twice(
      Extent extent, DataKey openedInner, DataKey openedOuter, KeyBinding binding) {
    try (var inner = openedInner;
        var outer = openedOuter) {
      return new DualLayerDecryptor(StreamOrigin.header(extent), inner, outer, binding);
    }
  }

  private static StreamDecryptor proved(Extent extent, Supplier<StreamDecryptor> made) {
    try {
      return made.get();
    } catch (TamperedException tampered) {
      throw StreamReader.damaged(extent, tampered);
    }
  }
}
