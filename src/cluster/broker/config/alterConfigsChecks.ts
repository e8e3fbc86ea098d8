/**
 * Validates AlterConfigs and IncrementalAlterConfigs on the receiving broker, before they are forwarded to
 * the controller (Kafka's ConfigAdminManager). Most checks concern broker configs, because the broker knows
 * which ones it can change at runtime.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';
import { type AlterConfigOp, applyOperation, parseOperation } from '../controller/configOperation.ts';
import {
  brokerResource,
  clientMetricsResource,
  groupResource,
  loggerResource,
  type MetadataImage,
  topicResource,
} from '../controller/metadataImage.ts';
import { checkBrokerId } from './brokerId.ts';
import type { ConfigDefinition } from './configDefinition.ts';
import { brokerConfigs, stripListenerPrefix } from './configDefinitions.ts';
import type { BrokerConfigs } from './configs.ts';
import { validateConfigValue } from './configValues.ts';
import { checkLogLevels } from './logLevel.ts';

export interface ResourceChange {
  readonly resourceType: number;
  readonly resourceName: string;
  /** True if configs that are not listed are deleted, as in AlterConfigs. */
  readonly replaces: boolean;
  readonly configs: readonly AlterConfigOp[];
}

/** The state of the receiving broker before the change. */
export interface BrokerConfigState {
  readonly nodeId: number;
  readonly image: MetadataImage;
  readonly configs: BrokerConfigs;
}

/** @returns the error for each change, in order, or undefined for a change that can be forwarded */
export function validateConfigChanges(
  changes: readonly ResourceChange[],
  broker: BrokerConfigState,
): readonly (ApiError | undefined)[] {
  const counts = new Map<string, number>();
  for (const change of changes) counts.set(resourceKey(change), (counts.get(resourceKey(change)) ?? 0) + 1);
  return changes.map((change) => {
    try {
      if (counts.get(resourceKey(change)) !== 1) {
        throw new ApiError(errorCodes.INVALID_REQUEST, 'Each resource must appear at most once.');
      }
      checkResource(change, broker);
      return undefined;
    } catch (error) {
      return ApiError.from(error);
    }
  });
}

function resourceKey({ resourceType, resourceName }: ResourceChange): string {
  return `${resourceType}:${resourceName}`;
}

function checkResource(
  resource: ResourceChange,
  { nodeId, image, configs: current }: BrokerConfigState,
): void {
  const { resourceType, resourceName, configs } = resource;
  const reject = (message: string): never => {
    throw new ApiError(errorCodes.INVALID_REQUEST, message);
  };
  if (new Set(configs.map(({ name }) => name)).size !== configs.length) {
    reject('Error due to duplicate config keys');
  }
  const withoutValue = configs.filter(
    (config) => config.value === null && parseOperation(config) !== 'DELETE',
  );
  if (withoutValue.length > 0) {
    reject(`Null value not supported for : ${withoutValue.map(({ name }) => name).join(', ')}`);
  }
  switch (resourceType) {
    case topicResource:
    case groupResource:
    case clientMetricsResource:
      break;
    case loggerResource:
      if (resource.replaces) reject(`Unknown resource type ${resourceType}`);
      checkBrokerId(resourceName, nodeId, 'Node id', `${nodeId},`);
      checkLogLevels(configs);
      break;
    case brokerResource:
      if (resourceName !== '') checkBrokerId(resourceName, nodeId, 'Node id', `${nodeId},`);
      checkBrokerConfigs(
        configsAfter(resource, image.getConfigs(brokerResource, resourceName)),
        current,
        resourceName === '',
      );
      break;
    default:
      reject(`Unknown resource type ${resourceType}`);
  }
}

/** Returns the dynamic configs of the broker, or the cluster defaults, after the change. */
function configsAfter(
  { configs, replaces }: ResourceChange,
  before: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> {
  const after = new Map(replaces ? [] : before);
  for (const config of configs) {
    const value = brokerValueAfter(config, after);
    if (value === null) after.delete(config.name);
    else after.set(config.name, value);
  }
  return after;
}

function brokerValueAfter(change: AlterConfigOp, current: ReadonlyMap<string, string>): string | null {
  const operation = parseOperation(change);
  if (operation === undefined) {
    const message = `Unknown operations type ${change.configOperation}`;
    throw new ApiError(errorCodes.INVALID_REQUEST, message);
  }
  const definition = brokerConfigs.get(change.name);
  if (operation === 'APPEND' || operation === 'SUBTRACT') {
    const message =
      definition === undefined
        ? `Unknown config name: ${change.name}`
        : `Config value ${operation.toLowerCase()} is not allowed for config key: ${change.name}`;
    if (definition?.type !== 'LIST') throw new ApiError(errorCodes.INVALID_CONFIG, message);
  }
  return applyOperation(operation, change.value, current.get(change.name) ?? definition?.default ?? '');
}

/**
 * Validates broker configs. The checks run in Kafka's order, so that Eddy reports the same first error as
 * Kafka. Unknown config names are allowed because a plugin might use them.
 */
function checkBrokerConfigs(
  configs: ReadonlyMap<string, string>,
  current: BrokerConfigs,
  isClusterDefault: boolean,
): void {
  const rejectMatching = (message: string, isInvalid: (name: string) => boolean): void => {
    const invalid = [...configs.keys()].filter(isInvalid);
    if (invalid.length > 0)
      throw new ApiError(errorCodes.INVALID_REQUEST, `${message}: [${invalid.join(', ')}]`);
  };
  rejectMatching('Cannot update these configs dynamically', isReadOnly);
  rejectMatching(
    'These security configs can be dynamically updated only per-listener using the listener prefix',
    (name) => /^ssl\.(keystore\.|truststore\.|key\.password$)/.test(name),
  );
  for (const [name, value] of configs) {
    const definition = brokerConfigs.get(stripListenerPrefix(name));
    if (definition?.dynamic === undefined) continue;
    const reason =
      validateConfigValue(definition, value) ?? validateThreadCountChange(definition, Number(value), current);
    if (reason !== undefined) throw new ApiError(errorCodes.INVALID_REQUEST, reason);
  }
  if (isClusterDefault) {
    const message = 'Cannot update these configs at default cluster level, broker id must be specified';
    rejectMatching(message, isPerBroker);
  }
}

function isReadOnly(name: string): boolean {
  const definition = brokerConfigs.get(name);
  return definition !== undefined && definition.dynamic === undefined;
}

/**
 * Returns true if a config must be set per broker and not cluster-wide. This includes all listener configs,
 * except the connection limits and the network thread count.
 */
function isPerBroker(name: string): boolean {
  const base = stripListenerPrefix(name);
  if (base === name) return brokerConfigs.get(name)?.dynamic === 'per-broker';
  return !['max.connections', 'max.connection.creation.rate', 'num.network.threads'].includes(base);
}

function validateThreadCountChange(
  { name, isThreadCount }: ConfigDefinition,
  value: number,
  current: BrokerConfigs,
): string | undefined {
  if (isThreadCount !== true) return undefined;
  const before = current.number(name);
  const prefix = `Dynamic thread count update validation failed for ${name}=${value}, value should`;
  if (value < Math.max(1, Math.floor(before / 2)))
    return `${prefix} be at least half the current value ${before}`;
  if (value > before * 2) return `${prefix} not be greater than double the current value ${before}`;
  return undefined;
}
