/** Explains that `run` does not use the cluster that the other commands use. */
import { windowVariable } from '../../services/project/clusterVariables.ts';
import { findClusterFile } from '../../services/project/loadClusterFile.ts';
import { isEddyBroker } from '../common/isEddyBroker.ts';
import { getProcessContext, resolveCluster } from '../common/resolveCluster.ts';

const note = 'this run uses a temporary cluster, which ends with it';

/** @param hasStartOption true if the user has configured the temporary cluster, and so needs no other */
export async function describeTemporaryCluster(hasStartOption: boolean): Promise<string> {
  if (hasStartOption) return note;
  // The start of the temporary cluster reports an invalid cluster file.
  const options = await findProjectOptions().catch(() => undefined);
  if (options === undefined) return `${note}. To use another one, add --bootstrap-servers`;
  return `${note}. To use the project's running cluster, add ${options}`;
}

async function findProjectOptions(): Promise<string | undefined> {
  const context = { ...getProcessContext(), warn: () => {} };
  const hasFile = (await findClusterFile(context.folder, context.warn)) !== undefined;
  if (!hasFile && !context.environment[windowVariable]) return undefined;
  const { profile, source, closedServer } = await resolveCluster({}, context);
  const [server = ''] = profile.bootstrapServers;
  if (server === closedServer) return undefined;
  // The resolver accepts any program on the first port, such as a tunnel to a shared cluster.
  const isVerified = source === 'the editor window' || closedServer !== undefined;
  if (!isVerified && !(await isEddyBroker(server, 1))) return undefined;
  const registry =
    profile.schemaRegistry === undefined ? '' : ` --schema-registry ${profile.schemaRegistry.url}`;
  return `--bootstrap-servers ${server}${registry}`;
}
