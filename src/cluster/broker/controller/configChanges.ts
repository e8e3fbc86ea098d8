/**
 * AlterConfigs and IncrementalAlterConfigs on the controller (Kafka's ConfigurationControlManager). Each
 * resource is changed atomically. Broker configs were already validated by the broker that received the
 * request.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { alterConfigsApi } from '../../../formats/protocol/messages/alterConfigs.ts';
import type { incrementalAlterConfigsApi } from '../../../formats/protocol/messages/incrementalAlterConfigs.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { brokerConfigs } from '../config/configDefinitions.ts';
import type { BrokerConfigs } from '../config/configs.ts';
import { canonicalValue, validateConfigValue } from '../config/configValues.ts';
import { topicConfigs } from '../config/topicConfigDefinitions.ts';
import { ApiError } from './apiError.ts';
import { type AlterConfigOp, applyOperation, parseOperation } from './configOperation.ts';
import type { ControllerResult, ControllerState } from './controller.ts';
import { checkClientMetricsConfigs, checkGroupConfigs } from './groupConfigChecks.ts';
import { brokerResource, clientMetricsResource, groupResource, topicResource } from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';
import { validateTopicName } from './topicName.ts';

type Response = Encodable<typeof alterConfigsApi.response>;

interface Resource {
  readonly resourceType: number;
  readonly resourceName: string;
}

/** The new config values of a resource. Null deletes a config. */
type NewValues = ReadonlyMap<string, string | null>;

/**
 * The config definitions by resource type. They identify the LIST configs, which support APPEND and SUBTRACT.
 * Kafka's controller has these definitions only for topics and brokers.
 */
const definitionsByResourceType = new Map([
  [topicResource, topicConfigs],
  [brokerResource, brokerConfigs],
]);

const maxValueBytes = 32_767;

/** Changes the listed configs of each resource and keeps the others (KIP-339). */
export function incrementalAlterConfigs(
  state: ControllerState,
  request: Decoded<typeof incrementalAlterConfigsApi.request>,
): ControllerResult<Response> {
  return alterResources(state, request, (resource) => {
    const current = state.image.getConfigs(resource.resourceType, resource.resourceName);
    const after = new Map<string, string | null>();
    for (const config of resource.configs) {
      after.set(config.name, newValue(resource, config, current.get(config.name)));
    }
    return after;
  });
}

/** Replaces all configs of each resource. */
export function alterConfigs(
  state: ControllerState,
  request: Decoded<typeof alterConfigsApi.request>,
): ControllerResult<Response> {
  return alterResources(state, request, (resource) => {
    const current = state.image.getConfigs(resource.resourceType, resource.resourceName);
    const requested = resource.configs.map(({ name, value }): [string, string | null] => [name, value]);
    const removed = [...current.keys()].map((name): [string, null] => [name, null]);
    return new Map([...removed, ...requested]);
  });
}

/**
 * @param defaults provides the values that the topic does not override
 * @param configs all config overrides of the topic
 * @throws ApiError if a config is unknown, invalid or in conflict with another
 */
export function checkTopicConfigs(defaults: BrokerConfigs, configs: ReadonlyMap<string, string>): void {
  const reject = (reason: string): never => {
    throw new ApiError(errorCodes.INVALID_CONFIG, reason);
  };
  const unknown = [...configs.keys()].find((name) => !topicConfigs.has(name));
  if (unknown !== undefined) reject(`Unknown topic config name: ${unknown}`);
  for (const [name, value] of configs) {
    const definition = topicConfigs.get(name);
    const reason = definition === undefined ? undefined : validateConfigValue(definition, value);
    if (reason !== undefined) reject(reason);
  }
  const lag = (name: string): bigint => BigInt(defaults.topicString(configs, name));
  const [minLagMs, maxLagMs] = [lag('min.compaction.lag.ms'), lag('max.compaction.lag.ms')];
  if (minLagMs > maxLagMs) {
    reject(
      `conflict topic config setting min.compaction.lag.ms (${minLagMs}) > max.compaction.lag.ms (${maxLagMs})`,
    );
  }
  if (configs.get('remote.storage.enable')?.trim().toLowerCase() === 'true') {
    reject(
      'Tiered Storage functionality is disabled in the broker. ' +
        'Topic cannot be configured with remote log storage.',
    );
  }
}

function alterResources<R extends Resource>(
  state: ControllerState,
  { resources, validateOnly }: { readonly resources: readonly R[]; readonly validateOnly: boolean },
  valuesAfter: (resource: R) => NewValues,
): ControllerResult<Response> {
  const records: MetadataRecord[] = [];
  const responses = resources.map((resource): Response['responses'][number] => {
    const { resourceType, resourceName } = resource;
    try {
      const configRecords = buildConfigRecords(state, resource, valuesAfter(resource));
      if (!validateOnly) records.push(...configRecords);
      return { resourceType, resourceName, errorCode: errorCodes.NONE, errorMessage: null };
    } catch (error) {
      const { code, message } = ApiError.from(error);
      return { resourceType, resourceName, errorCode: code, errorMessage: message };
    }
  });
  return { records, response: { responses } };
}

/** @throws ApiError if the resource does not exist or its new configs are invalid */
function buildConfigRecords(state: ControllerState, resource: Resource, after: NewValues): MetadataRecord[] {
  const { resourceType, resourceName } = resource;
  const before = state.image.getConfigs(resourceType, resourceName);
  const merged = resourceType === topicResource ? normalizeTopicConfigs(before) : new Map(before);
  for (const [name, value] of after) {
    if (value === null) merged.delete(name);
    else merged.set(name, value);
  }
  if (resourceType === topicResource) {
    checkTopicName(resourceName);
    checkTopicConfigs(state.configs, merged);
    if (!state.image.topicsByName.has(resourceName)) {
      const message = `The topic '${resourceName}' does not exist.`;
      throw new ApiError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION, message);
    }
  } else if (resourceType === groupResource) {
    checkGroupConfigs(state.configs, resourceName, merged);
  } else if (resourceType === clientMetricsResource) {
    checkClientMetricsConfigs(resourceName, merged);
  } else {
    checkMinInsyncReplicas(state, resourceName, after);
  }
  return [...after]
    .filter(([name, value]) => resourceType === brokerResource || (before.get(name) ?? null) !== value)
    .map(([name, value]) => ({
      type: 'Config',
      value: { resourceType, resourceName, name, value },
    }));
}

/**
 * Returns the values as clients see them. A stored value can have a spelling that is no longer valid, such as
 * `compact,`, and a client cannot correct what it does not see.
 */
function normalizeTopicConfigs(stored: ReadonlyMap<string, string>): Map<string, string> {
  return new Map(
    [...stored].map(([name, value]) => {
      const definition = topicConfigs.get(name);
      return [name, definition === undefined ? value : canonicalValue(definition, value)];
    }),
  );
}

function checkTopicName(name: string): void {
  if (name === '') throw new ApiError(errorCodes.INVALID_REQUEST, 'Default topic resources are not allowed.');
  const nameProblem = validateTopicName(name);
  if (nameProblem !== undefined) throw new ApiError(errorCodes.INVALID_TOPIC_EXCEPTION, nameProblem);
}

/**
 * Rejects a per-broker value of `min.insync.replicas`, and the removal of the cluster-wide value. Eligible
 * leader replicas depend on this config, so all brokers must use the same value (KIP-966).
 */
function checkMinInsyncReplicas(state: ControllerState, brokerName: string, after: NewValues): void {
  const isEnabled = (state.image.featureLevels.get('eligible.leader.replicas.version') ?? 0) > 0;
  if (!isEnabled || !after.has('min.insync.replicas')) return;
  if (brokerName !== '') {
    const message = 'Broker-level min.insync.replicas cannot be altered while ELR is enabled.';
    throw new ApiError(errorCodes.INVALID_CONFIG, message);
  }
  if (after.get('min.insync.replicas') === null) {
    const message = 'Cluster-level min.insync.replicas cannot be removed while ELR is enabled.';
    throw new ApiError(errorCodes.INVALID_CONFIG, message);
  }
}

/** @throws ApiError if APPEND or SUBTRACT is used on a config that is not a list, or the value is too long */
function newValue(
  { resourceType }: Resource,
  change: AlterConfigOp,
  before: string | undefined,
): string | null {
  const operation = parseOperation(change);
  // Kafka throws an unexpected exception for an unknown operation, so clients get UNKNOWN_SERVER_ERROR.
  if (operation === undefined) throw new ApiError(errorCodes.UNKNOWN_SERVER_ERROR, 'Unknown operation.');
  const definition = definitionsByResourceType.get(resourceType)?.get(change.name);
  if ((operation === 'APPEND' || operation === 'SUBTRACT') && definition?.type !== 'LIST') {
    const message = `Can't ${operation} to key ${change.name} because its type is not LIST.`;
    throw new ApiError(errorCodes.INVALID_CONFIG, message);
  }
  const value = applyOperation(operation, change.value, before ?? definition?.default ?? '');
  if (Buffer.byteLength(value ?? '') > maxValueBytes) {
    const message = `The configuration value cannot be added because it exceeds the maximum value size of ${maxValueBytes} bytes.`;
    throw new ApiError(errorCodes.INVALID_CONFIG, message);
  }
  return value;
}
