/**
 * Validates the configs of groups and client metrics subscriptions (Kafka's GroupConfig and
 * ClientMetricsConfigs).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { ConfigDefinition } from '../config/configDefinition.ts';
import type { BrokerConfigs } from '../config/configs.ts';
import { validateConfigValue } from '../config/configValues.ts';
import { clientMetricsConfigs, groupConfigs } from '../config/groupConfigDefinitions.ts';
import { groupConfigLimits } from '../config/resolveGroupConfig.ts';
import { ApiError } from './apiError.ts';

/**
 * @param brokerConfigs provides the limits and the defaults
 * @param overrides all configs set on the group
 * @throws ApiError if a config is invalid
 */
export function checkGroupConfigs(
  brokerConfigs: BrokerConfigs,
  group: string,
  overrides: ReadonlyMap<string, string>,
): void {
  if (group === '')
    throw new ApiError(errorCodes.INVALID_REQUEST, 'Default group resources are not allowed.');
  const reject = (message: string): never => {
    throw new ApiError(errorCodes.INVALID_CONFIG, message);
  };
  // Kafka removes the duplicates of all other lists.
  const tags = (overrides.get('streams.rack.aware.assignment.tags') ?? '')
    .split(',')
    .map((tag) => tag.trim());
  if (new Set(tags).size < tags.length)
    reject('streams.rack.aware.assignment.tags must not contain duplicate tag keys.');
  for (const [name, value] of overrides) {
    const definition = groupConfigs.get(name) ?? reject(`Unknown group config name: ${name}`);
    const reason =
      validateConfigValue(definition, value) ?? validateBrokerLimits(brokerConfigs, definition, value);
    if (reason !== undefined) reject(reason);
  }
  if (overrides.get('errors.deadletterqueue.topic.name')?.trim().startsWith('__'))
    reject("errors.deadletterqueue.topic.name: DLQ topic name must not start with '__'");
  for (const kind of ['consumer', 'share', 'streams']) {
    const [timeout, interval] = [`${kind}.session.timeout.ms`, `${kind}.heartbeat.interval.ms`];
    if (!overrides.has(timeout) && !overrides.has(interval)) continue;
    const [timeoutMs = 0, intervalMs = 0] = [timeout, interval].map((name) => {
      const definition = groupConfigs.get(name);
      return definition && Number(brokerConfigs.resolve(definition, overrides));
    });
    if (timeoutMs <= intervalMs) reject(`${timeout} must be greater than ${interval}`);
  }
}

function validateBrokerLimits(
  brokerConfigs: BrokerConfigs,
  definition: ConfigDefinition,
  value: string,
): string | undefined {
  const limits = groupConfigLimits(brokerConfigs, definition);
  if (limits === undefined) return undefined;
  const { min, max } = limits;
  if (Number(value) >= min && Number(value) <= max) return undefined;
  if (!Number.isFinite(min)) return `${definition.name} must be less than or equal to ${max}`;
  if (!Number.isFinite(max)) return `${definition.name} must be greater than or equal to ${min}`;
  return `${definition.name} must be in the range ${min} to ${max} inclusive.`;
}

/**
 * @param configs all configs set on the subscription
 * @throws ApiError if a config is invalid
 */
export function checkClientMetricsConfigs(subscription: string, configs: ReadonlyMap<string, string>): void {
  const reject = (message: string): never => {
    throw new ApiError(errorCodes.INVALID_REQUEST, message);
  };
  if (subscription === '') reject("Subscription name can't be empty");
  for (const [name, value] of configs) {
    const definition =
      clientMetricsConfigs.get(name) ?? reject(`Unknown client metrics configuration: ${name}`);
    const reason = validateConfigValue(definition, value);
    if (reason !== undefined) throw new ApiError(errorCodes.INVALID_CONFIG, reason);
  }
  const interval = Number(configs.get('interval.ms') ?? clientMetricsConfigs.get('interval.ms')?.default);
  if (interval < 100 || interval > 3_600_000) {
    reject(`Invalid value ${interval} for interval.ms, interval must be between 100 and 3600000 (1 hour)`);
  }
}
