/** Helpers for config requests. */
import { describeConfigsApi } from '../../../src/formats/protocol/messages/describeConfigs.ts';
import { incrementalAlterConfigsApi } from '../../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import { eventually } from '../support.ts';
import type { RawConnection } from './connection.ts';

export const topicResource = 2;
export const brokerResource = 4;
export const groupResource = 32;
export const [set, remove, append, subtract] = [0, 1, 2, 3] as const;

export type ConfigResource = readonly [resourceType: number, resourceName: string];
export type ConfigChange = readonly [name: string, operation: number, value: string | null];

/** Alters one resource. Returns its error code and error message. */
export async function alterConfigs(
  connection: RawConnection,
  [resourceType, resourceName]: ConfigResource,
  changes: readonly ConfigChange[],
  validateOnly = false,
) {
  const configs = changes.map(([name, configOperation, value]) => ({ name, configOperation, value }));
  const resources = [{ resourceType, resourceName, configs }];
  const { responses } = await connection.request(incrementalAlterConfigsApi, 1, { resources, validateOnly });
  const [response] = responses;
  return [response?.errorCode, response?.errorMessage];
}

/** Describes the named configs of one resource, by default all of them. */
export async function describeResource(
  connection: RawConnection,
  [resourceType, resourceName]: ConfigResource,
  configurationKeys: readonly string[] | null = null,
) {
  const resources = [{ resourceType, resourceName, configurationKeys }];
  const request = { resources, includeSynonyms: true, includeDocumentation: true };
  const { results } = await connection.request(describeConfigsApi, 4, request);
  return results[0];
}

/**
 * Waits until the broker describes a config with the expected value and source. Changes reach the brokers
 * asynchronously.
 */
export async function waitForConfig(
  connection: RawConnection,
  resource: ConfigResource,
  name: string,
  value: string | null,
  source: number,
) {
  return eventually(`${name} is ${value}`, async () => {
    const [config] = (await describeResource(connection, resource, [name]))?.configs ?? [];
    return config?.value === value && config.configSource === source ? config : undefined;
  });
}
