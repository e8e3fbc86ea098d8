/**
 * What may be set on a group, and on a subscription to the metrics of clients (Kafka's GroupConfig and
 * ClientMetricsConfigs).
 */
import { errorCodes } from '../../protocol/errors.ts';
import type { ConfigDefinition } from '../config/configDefinition.ts';
import { limitsOfBrokers } from '../config/configOfGroup.ts';
import type { BrokerConfigs } from '../config/configs.ts';
import { illegalConfigReason } from '../config/configValues.ts';
import { clientMetricsConfigs, groupConfigs } from '../config/groupConfigDefinitions.ts';
import { Refusal } from './refusal.ts';

/**
 * @param ofBrokers says between what a group may choose, and what holds where it chooses nothing
 * @param set all that is set on it
 * @throws Refusal
 */
export function checkGroupConfigs(
  ofBrokers: BrokerConfigs,
  group: string,
  set: ReadonlyMap<string, string>,
): void {
  if (group === '') throw new Refusal(errorCodes.INVALID_REQUEST, 'Default group resources are not allowed.');
  const refuse = (why: string): never => {
    throw new Refusal(errorCodes.INVALID_CONFIG, why);
  };
  for (const [name, value] of set) {
    const definition = groupConfigs.get(name) ?? refuse(`Unknown group config name: ${name}`);
    const reason = illegalConfigReason(definition, value) ?? beyondLimitsReason(ofBrokers, definition, value);
    if (reason !== undefined) refuse(reason);
  }
  for (const kind of ['consumer', 'share', 'streams']) {
    const [timeout, interval] = [`${kind}.session.timeout.ms`, `${kind}.heartbeat.interval.ms`];
    if (!set.has(timeout) && !set.has(interval)) continue;
    const [timeoutMs = 0, intervalMs = 0] = [timeout, interval].map((name) => {
      const definition = groupConfigs.get(name);
      return definition && Number(ofBrokers.valueOf(definition, set));
    });
    if (timeoutMs <= intervalMs) refuse(`${timeout} must be greater than ${interval}`);
  }
}

function beyondLimitsReason(
  ofBrokers: BrokerConfigs,
  definition: ConfigDefinition,
  value: string,
): string | undefined {
  const limits = limitsOfBrokers(ofBrokers, definition);
  if (limits === undefined) return undefined;
  const { least, most } = limits;
  if (Number(value) >= least && Number(value) <= most) return undefined;
  return Number.isFinite(least)
    ? `${definition.name} must be in the range ${least} to ${most} inclusive.`
    : `${definition.name} must be less than or equal to ${most}`;
}

/** @param configs all that is set on it. @throws Refusal */
export function checkClientMetricsConfigs(subscription: string, configs: ReadonlyMap<string, string>): void {
  const refuse = (why: string): never => {
    throw new Refusal(errorCodes.INVALID_REQUEST, why);
  };
  if (subscription === '') refuse("Subscription name can't be empty");
  for (const [name, value] of configs) {
    const definition =
      clientMetricsConfigs.get(name) ?? refuse(`Unknown client metrics configuration: ${name}`);
    const reason = illegalConfigReason(definition, value);
    if (reason !== undefined) throw new Refusal(errorCodes.INVALID_CONFIG, reason);
  }
  const interval = Number(configs.get('interval.ms') ?? clientMetricsConfigs.get('interval.ms')?.default);
  if (interval < 100 || interval > 3_600_000) {
    refuse(`Invalid value ${interval} for interval.ms, interval must be between 100 and 3600000 (1 hour)`);
  }
}
