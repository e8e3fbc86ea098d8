/**
 * Builds the sorter, which is the same service for each client library, with the library's default settings.
 *
 * A sorter reads `parcels`, and works on each message for the milliseconds in its value. Its handler fails if
 * the value is not a number. It then prints its group ID and the message's key. It shuts down when its input
 * closes. `SORTER_START` is its `auto.offset.reset`. With `SORTER_LABELS=true`, it publishes each result to
 * `labels`. Kafka Streams always starts at the earliest offset, and always publishes.
 */
import { join } from 'node:path';
import type { ClientName } from '../../unit/cluster/diagnosis/table/recording.ts';
import { run } from '../clients/command.ts';
import { compileJava, javaFlags } from '../javaPrograms.ts';
import { pythonFolder, pythonWithClients } from '../pythonEnvironment.ts';

export interface Service {
  readonly groupIds: readonly [string, ...string[]];
  /** The address of the broker is appended. */
  readonly command: readonly [string, ...string[]];
}

/** @param folder a temporary folder for executables and state */
export async function buildSorter(client: ClientName, folder: string): Promise<Service> {
  const groupIds = ['sorter'] as const;
  switch (client) {
    case 'spring-record':
      return await buildSpringSorter(['records'], folder);
    case 'spring-batch':
      return await buildSpringSorter(['batches'], folder);
    case 'streams':
      return await buildSpringSorter(['streams'], folder);
    case 'kafkajs':
      return { groupIds, command: [process.execPath, join(import.meta.dirname, 'sorter.ts')] };
    case 'librdkafka':
      return { groupIds, command: [await pythonWithClients(), join(pythonFolder, 'sorter.py')] };
    case 'kafka-python':
      return { groupIds, command: [await pythonWithClients(), join(pythonFolder, 'sorter_kafkapython.py')] };
    case 'sarama': {
      const options = { cwd: join(import.meta.dirname, '../go'), timeoutMs: 290_000 };
      await run('go', ['build', '-o', `${folder}/`, './sorter'], options);
      return { groupIds, command: [join(folder, 'sorter')] };
    }
  }
}

export async function buildSpringSorter(groupIds: Service['groupIds'], folder: string): Promise<Service> {
  const classPath = await compileJava('java-spring-progress');
  return {
    groupIds,
    command: ['java', ...javaFlags, '-cp', classPath, 'sorter.Sorter', folder, groupIds.join()],
  };
}
