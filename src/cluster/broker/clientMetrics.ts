/**
 * Computes which metrics a client should push, based on the configured subscriptions (KIP-714). Eddy does not
 * store the metrics. Like Kafka without a telemetry plugin, Eddy omits GetTelemetrySubscriptions and
 * PushTelemetry from ApiVersions, so clients do not call them. A client that calls them anyway gets the same
 * responses as from Kafka's ClientMetricsManager.
 */
import { zeroUuid } from '../../formats/protocol/bytes.ts';
import { crc32c } from '../../formats/protocol/crc32c.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { getTelemetrySubscriptionsApi } from '../../formats/protocol/messages/getTelemetrySubscriptions.ts';
import type { pushTelemetryApi } from '../../formats/protocol/messages/pushTelemetry.ts';
import type { Decoded, Encodable } from '../../formats/protocol/schema.ts';
import { type ClientAttributes, matchesClient } from './config/clientPattern.ts';
import type { BrokerConfigs } from './config/configs.ts';
import { splitList } from './config/configValues.ts';
import { clientMetricsConfigs } from './config/groupConfigDefinitions.ts';
import { ApiError } from './controller/apiError.ts';
import { clientMetricsResource, type MetadataImage } from './controller/metadataImage.ts';

interface Subscription {
  readonly id: number;
  readonly metrics: readonly string[];
  readonly intervalMs: number;
}

/** The telemetry state of one client instance. */
interface ClientInstance {
  readonly subscription: Subscription;
  lastGetRequestMs: number;
  lastPushMs: number;
  isTerminating: boolean;
  lastError: number;
}

/** In Kafka's order of preference: zstd, lz4, gzip, snappy. */
const compressionTypes = [4, 3, 1, 2];
const noCompression = 0;
const maxInstances = 16_384;
const minInstanceExpiryMs = 60_000;

export class ClientMetrics {
  readonly #image: MetadataImage;
  readonly #configs: BrokerConfigs;
  readonly #newUuid: () => string;
  /** The client instances by ID, least recently used first. */
  readonly #instances = new Map<string, ClientInstance>();

  constructor(image: MetadataImage, configs: BrokerConfigs, newUuid: () => string) {
    this.#image = image;
    this.#configs = configs;
    this.#newUuid = newUuid;
  }

  /** @throws an error with THROTTLING_QUOTA_EXCEEDED if the client repeats the request too soon */
  getSubscriptions(
    instanceId: string,
    client: ClientAttributes,
    now: number,
  ): Encodable<typeof getTelemetrySubscriptionsApi.response> {
    const clientInstanceId = instanceId === zeroUuid ? this.#newUuid() : instanceId;
    const instance = this.#getOrCreateInstance(clientInstanceId, client, now);
    const { subscription, lastGetRequestMs, lastPushMs, lastError } = instance;
    const isEarly = now - Math.max(lastGetRequestMs, lastPushMs) < subscription.intervalMs;
    const mayRetryEarly =
      lastError === errorCodes.UNKNOWN_SUBSCRIPTION_ID ||
      lastError === errorCodes.UNSUPPORTED_COMPRESSION_TYPE;
    if (isEarly && !mayRetryEarly) throw throttledError();
    if (!isEarly) instance.lastGetRequestMs = now;
    instance.lastError = errorCodes.NONE;
    return {
      throttleTimeMs: 0,
      errorCode: errorCodes.NONE,
      clientInstanceId,
      subscriptionId: subscription.id,
      acceptedCompressionTypes: compressionTypes,
      pushIntervalMs: subscription.intervalMs,
      telemetryMaxBytes: this.#configs.number('telemetry.max.bytes'),
      deltaTemporality: true,
      requestedMetrics: subscription.metrics,
    };
  }

  /** @throws an error if the push does not match the client's subscription or push interval */
  push(request: Decoded<typeof pushTelemetryApi.request>, client: ClientAttributes, now: number): void {
    if (request.clientInstanceId === zeroUuid) {
      throw new ApiError(errorCodes.INVALID_REQUEST, 'The client has no instance ID.');
    }
    const instance = this.#getOrCreateInstance(request.clientInstanceId, client, now);
    try {
      this.#checkPush(request, instance, now);
      instance.lastError = errorCodes.NONE;
    } catch (error) {
      instance.lastError = ApiError.from(error).code;
      throw error;
    } finally {
      instance.isTerminating = request.terminating;
    }
  }

  #checkPush(
    { subscriptionId, terminating, compressionType, metrics }: Decoded<typeof pushTelemetryApi.request>,
    instance: ClientInstance,
    now: number,
  ): void {
    const { subscription, lastGetRequestMs, lastPushMs } = instance;
    if (instance.isTerminating)
      throw new ApiError(errorCodes.INVALID_REQUEST, 'The client has already sent its terminating push.');
    const isDue = lastGetRequestMs > lastPushMs || now - lastPushMs >= subscription.intervalMs;
    if (isDue) instance.lastPushMs = now;
    else if (!terminating) throw throttledError();
    if (subscriptionId !== subscription.id) {
      throw new ApiError(errorCodes.UNKNOWN_SUBSCRIPTION_ID, 'The subscription has changed.');
    }
    if (compressionType !== noCompression && !compressionTypes.includes(compressionType)) {
      throw new ApiError(
        errorCodes.UNSUPPORTED_COMPRESSION_TYPE,
        `Unsupported compression type ${compressionType}.`,
      );
    }
    if (metrics.length > this.#configs.number('telemetry.max.bytes')) {
      throw new ApiError(errorCodes.TELEMETRY_TOO_LARGE, 'The metrics are too large.');
    }
  }

  /** Returns the state of a client instance. The state is reset when its subscription has changed. */
  #getOrCreateInstance(id: string, client: ClientAttributes, now: number): ClientInstance {
    this.#evictIdleInstances(now);
    const subscription = this.#mergeSubscriptions(id, { ...client, client_instance_id: id });
    const existing = this.#instances.get(id);
    const instance =
      existing?.subscription.id === subscription.id
        ? existing
        : {
            subscription,
            lastGetRequestMs: 0,
            lastPushMs: 0,
            isTerminating: false,
            lastError: errorCodes.NONE,
          };
    this.#instances.delete(id);
    this.#instances.set(id, instance);
    return instance;
  }

  #evictIdleInstances(now: number): void {
    for (const [id, { subscription, lastGetRequestMs, lastPushMs }] of this.#instances) {
      const expiryMs = Math.max(minInstanceExpiryMs, 3 * subscription.intervalMs);
      if (this.#instances.size < maxInstances && now - Math.max(lastGetRequestMs, lastPushMs) < expiryMs)
        return;
      this.#instances.delete(id);
    }
  }

  /** Merges all subscriptions that match the client. */
  #mergeSubscriptions(id: string, client: ClientAttributes): Subscription {
    const matching = [...this.#image.allConfigs()]
      .filter(({ resourceType }) => resourceType === clientMetricsResource)
      .map(({ values }) => values)
      .filter((configs) =>
        splitList(configs.get('match') ?? '').every((pattern) => matchesClient(pattern, client)),
      );
    const requested = [
      ...new Set(matching.flatMap((configs) => splitList(configs.get('metrics') ?? ''))),
    ].sort();
    const metrics = requested.includes('*') ? ['*'] : requested;
    const defaultIntervalMs = clientMetricsConfigs.get('interval.ms')?.default;
    const intervals = matching.map((configs) => Number(configs.get('interval.ms') ?? defaultIntervalMs));
    const intervalMs = Math.min(Number(defaultIntervalMs), ...intervals);
    return { id: crc32c(Buffer.from(JSON.stringify([metrics, intervalMs, id]))) | 0, metrics, intervalMs };
  }
}

function throttledError(): ApiError {
  return new ApiError(
    errorCodes.THROTTLING_QUOTA_EXCEEDED,
    'The request arrived before the end of the push interval.',
  );
}
