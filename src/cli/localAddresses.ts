/** Finds the project's own cluster for the commands that read the cluster file. */
import type { ClusterFile } from '../project/clusterFile.ts';
import type { ClusterArguments } from './clusterCommand.ts';

/** Returns the addresses of the project's own cluster, as far as the file sets its ports. */
export function getLocalAddresses({ port, schemaRegistry }: ClusterFile): ClusterArguments {
  const registryPort = typeof schemaRegistry === 'object' ? schemaRegistry.port : undefined;
  return {
    'bootstrap-servers': port === undefined ? undefined : `127.0.0.1:${port}`,
    'schema-registry': registryPort === undefined ? undefined : `http://127.0.0.1:${registryPort}`,
  };
}
