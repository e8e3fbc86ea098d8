/**
 * The temporary cluster of the `run` and `exec` commands. It uses free ports, stores its data in memory and
 * supports fault injection. It has a schema registry unless the cluster file turns that off.
 */
import { errorStack } from '../../base/errors.ts';
import type { ClusterSecurity } from '../../client/model.ts';
import type { FindingHistory } from '../../cluster/server/monitor/findingHistory.ts';
import { applyNodeRequest } from '../../cluster/server/requests/nodeRequests.ts';
import type { BrokerControl } from '../../services/run/faults.ts';
import { printError, printErrorLines } from '../common/output.ts';
import { launchCluster, mergeArguments, selectClusterFile } from './launchCluster.ts';
import { parsePort, parseSchema, parseStartArguments, type StartArguments } from './startArguments.ts';

export interface StartOptionValues extends StartArguments {
  readonly 'schema-registry-port'?: string | undefined;
}

export interface RunCluster extends BrokerControl {
  readonly servers: string;
  readonly registryUrl: string | undefined;
  /** The login of a user with all permissions, if the cluster file has users. */
  readonly security: ClusterSecurity;
  readonly clusterFile: string | undefined;
  /** Evaluates the rules once more, and returns all findings since the start. */
  readFindingHistory(): FindingHistory;
  /** Whether a client has connected since the cluster was ready. */
  wasUsed(): boolean;
  close(): Promise<unknown>;
}

/** @throws {UsageError} for invalid options, or an Error that explains why the cluster did not start */
export async function startRunCluster(values: StartOptionValues): Promise<RunCluster> {
  const schemas = (values.schema ?? []).map(parseSchema);
  const explicit = parseStartArguments(values);
  const registryPort = parsePort(values['schema-registry-port'], '--schema-registry-port');
  const file = await selectClusterFile(values);
  const options = mergeArguments(file, {
    ...explicit,
    port: explicit.port ?? 0,
    schemaRegistry:
      file?.content.schemaRegistry !== false || registryPort !== undefined || schemas.length > 0,
    schemaRegistryPort: registryPort ?? 0,
  });
  let wasUsed = false;
  const { server, bootstrapServers, registryUrl, security } = await launchCluster(
    { file, options, schemas, onWarning: printError },
    {
      onFailure: (error) => {
        printErrorLines(`the cluster failed: ${errorStack(error)}`);
        process.exit(3);
      },
      onClientAccess: () => {
        wasUsed = true;
      },
      log: () => {},
      memoryChanged: () => {},
    },
  );
  // Eddy has connected to apply the cluster file and its seed files, which does not count.
  wasUsed = false;
  return {
    registryUrl,
    security,
    servers: bootstrapServers.join(','),
    nodes: () => server.nodes,
    isRegistryUnavailable: () => server.schemaRegistry?.isUnavailable === true,
    changeNode: (request) => applyNodeRequest(server, request),
    clusterFile: file?.path,
    readFindingHistory() {
      server.monitor.diagnose();
      return server.monitor.history;
    },
    wasUsed: () => wasUsed,
    close: () => server.close(),
  };
}
