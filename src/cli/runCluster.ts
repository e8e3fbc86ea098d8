/**
 * The cluster that the `run` command starts if the user specifies none. It stores its data in memory, has a
 * schema registry and supports fault injection.
 */
import { errorStack } from '../base/errors.ts';
import type { BrokerControl, FaultRequest } from '../run/faults.ts';
import type { KafkaServer } from '../server/server.ts';
import { startCluster } from '../server/startCluster.ts';
import { printError } from './output.ts';
import {
  maxPort,
  parseIntegerOption,
  parsePorts,
  parseSchema,
  parseTopic,
  prepareRegistry,
} from './startArguments.ts';

export const startOptions = {
  port: { type: 'string' },
  'schema-registry-port': { type: 'string' },
  brokers: { type: 'string' },
  topic: { type: 'string', multiple: true },
  schema: { type: 'string', multiple: true },
} as const;

interface StartOptionValues {
  readonly port?: string | undefined;
  readonly 'schema-registry-port'?: string | undefined;
  readonly brokers?: string | undefined;
  readonly topic?: readonly string[] | undefined;
  readonly schema?: readonly string[] | undefined;
}

export interface RunCluster extends BrokerControl {
  readonly servers: string;
  readonly registryUrl: string | undefined;
  close(): Promise<unknown>;
}

/** @throws {UsageError} for invalid options, or an Error that explains why the cluster did not start */
export async function startRunCluster(values: StartOptionValues): Promise<RunCluster> {
  const schemas = (values.schema ?? []).map(parseSchema);
  const options = {
    ports: parsePorts(values.port ?? '0', values.brokers ?? '3'),
    schemaRegistryPort: parseIntegerOption(
      values['schema-registry-port'] ?? '0',
      '--schema-registry-port',
      0,
      maxPort,
    ),
    topics: (values.topic ?? []).map(parseTopic),
    autoCreateTopics: true,
    defaultPartitions: 3,
    defaultReplicationFactor: 3,
    memoryLimitMebibytes: 1024,
  };
  const server = await startCluster(options, {
    onFailure: (error) => {
      printError(`the cluster failed: ${errorStack(error)}`);
      process.exit(3);
    },
    log: () => {},
    memoryChanged: () => {},
  });
  return {
    registryUrl: await prepareRegistry(server, schemas),
    servers: server.listening.map(({ host, port }) => `${host}:${port}`).join(','),
    nodes: () => server.nodes,
    changeNode: (request) => changeNode(server, request),
    close: () => server.close(),
  };
}

async function changeNode(server: KafkaServer, request: FaultRequest): Promise<void> {
  if (request.type === 'healAll') server.healAll();
  else if (request.type === 'slowNode') server.slowNode(request.nodeId, request.delayMs);
  else await server[request.type](request.nodeId);
}
