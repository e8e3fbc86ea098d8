/** Creates the initial topics from the server options. A restored cluster may already have them. */

import { errorCodes } from '../../formats/protocol/errors.ts';
import { createTopicsApi } from '../../formats/protocol/messages/createTopics.ts';
import type { Broker } from '../broker/broker.ts';
import type { ServerOptions } from './control.ts';

const timeoutMs = 10_000;
const successCodes: ReadonlySet<number> = new Set([errorCodes.NONE, errorCodes.TOPIC_ALREADY_EXISTS]);

/**
 * Creates the topics that do not exist yet.
 * @param run runs an action on the cluster after advancing its clock
 * @throws RangeError with Kafka's error message if a topic is rejected
 */
export function createMissingTopics(
  broker: Broker,
  topics: ServerOptions['topics'],
  run: (action: () => void) => void,
): Promise<void> {
  const body = {
    topics: topics.map(({ name, partitions, replicationFactor = -1, configs = {} }) => ({
      name,
      numPartitions: partitions,
      replicationFactor,
      assignments: [],
      configs: Object.entries(configs).map(([config, value]) => ({ name: config, value })),
    })),
    timeoutMs,
    validateOnly: false,
  };
  return new Promise((resolve, reject) => {
    run(() => {
      const { maxVersion } = createTopicsApi;
      const deadline = broker.timers.now + timeoutMs;
      broker.controllerChannel.sendWithRetries(createTopicsApi, maxVersion, body, deadline, (response) => {
        const rejectedTopic = response?.topics.find(({ errorCode }) => !successCodes.has(errorCode));
        if (response === undefined) reject(new RangeError('No controller responded.'));
        else if (rejectedTopic !== undefined)
          reject(new RangeError(`${rejectedTopic.name}: ${rejectedTopic.errorMessage}`));
        else resolve();
      });
    });
  });
}
