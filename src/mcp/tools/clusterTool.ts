/** The `cluster` tool: starts, describes, changes and resets the embedded cluster. */

import type { EddyControl } from '../../client/eddyControl.ts';
import { formatFault } from '../../formats/faults/faultSyntax.ts';
import { applyPlan, planClusterFile, validatePlan } from '../../services/project/applyClusterFile.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { formatChange } from '../../services/project/clusterPlan.ts';
import { getClusterVariables, serversVariable } from '../../services/project/clusterVariables.ts';
import { describeIgnoredFiles } from '../../services/project/describeIgnoredFiles.ts';
import { findEditorCluster, isAddressInherited } from '../../services/project/editorCluster.ts';
import {
  type ClusterOwner,
  findClusterOwner,
  findOwnClusterFile,
} from '../../services/project/findClusterOwner.ts';
import { findClusterFile } from '../../services/project/loadClusterFile.ts';
import { resetCluster } from '../../services/project/resetCluster.ts';
import {
  type ClusterHandle,
  describeApply,
  describeNoRegistry,
  type EmbeddedCluster,
  type McpClusters,
} from '../mcpClusters.ts';
import { z } from '../mcpLibraries.ts';
import { defineTool } from '../tool.ts';

export const clusterTool = defineTool({
  name: 'cluster',
  description: `Manages the local Kafka cluster "embedded". Returns its addresses, the environment variables to run an application with, and the names of other clusters.
start: joins the user's running cluster, or starts one on free ports with the topics, schemas and seeds of .eddy/cluster.json. Safe to repeat.
status: changes nothing.
apply: adds the later changes of the file to a cluster that start has created.
reset: deletes the messages of all topics and publishes the seeds again. A joined cluster may hold the user's data.`,
  input: z.strictObject({
    action: z.enum(['start', 'status', 'apply', 'reset']),
    useEditor: z
      .boolean()
      .optional()
      .describe("With start: discard this server's own cluster and join the editor's"),
    allowDeletion: z.boolean().optional().describe('With reset: the user agreed to delete the data'),
  }),
  annotations: { readOnlyHint: false, destructiveHint: true, openWorldHint: false },
  async run({ action, useEditor, allowDeletion = false }, { clusters, root }) {
    if (useEditor && action !== 'start') throw new Error('useEditor requires the action "start".');
    if (allowDeletion && action !== 'reset') throw new Error('allowDeletion requires the action "reset".');
    const warnings: string[] = [];
    const log = (warning: string) => warnings.push(warning);
    const keptConnectTopics = action === 'reset' ? await reset(clusters, root, allowDeletion, log) : [];
    const applied = action === 'apply' ? await apply(clusters, root, log) : undefined;
    const cluster = await (action === 'start'
      ? clusters.select(useEditor ? 'editor' : 'start')
      : clusters.select('current'));
    const hasUnusedEditor = cluster?.owner === 'server' && (await findEditorCluster(root)) !== undefined;
    warnings.push(...describeIgnoredFiles(root));
    return {
      ...(cluster === undefined ? { state: 'stopped' } : await describeCluster(cluster, root)),
      ...(hasUnusedEditor && {
        note: 'The editor now runs another cluster, so the user does not see this one. To switch, call start with useEditor, and restart the application with the new addresses.',
      }),
      ...(warnings.length > 0 && { warnings }),
      applied,
      keptConnectTopics: keptConnectTopics.length > 0 ? keptConnectTopics : undefined,
      otherClusters: clusters.remotes.map(({ name, service }) => ({
        name,
        readOnly: service.profile.readOnly,
      })),
    };
  },
});

export async function getControl({ service }: ClusterHandle): Promise<EddyControl> {
  const control = await service.eddy();
  if (control === undefined) throw new Error('The cluster does not accept control requests. Restart it.');
  return control;
}

export async function describeFaults(control: EddyControl): Promise<object> {
  const { nodes, schemaRegistry } = await control.request({ type: 'status' }, 'status');
  const brokers = nodes.map(({ nodeId, state, networkFault, faults }) => ({
    id: nodeId,
    state,
    networkFault,
    faults: faults?.length ? faults.map(formatFault) : undefined,
  }));
  return { brokers, isRegistryUnavailable: schemaRegistry?.isUnavailable || undefined };
}

async function readOwner(cluster: EmbeddedCluster, root: string): Promise<ClusterOwner> {
  const { owner, address } = cluster;
  const control = await getControl(cluster);
  const { origin } = await control.request({ type: 'status' }, 'status');
  const window = owner === 'editor' && !address.isAttached ? address : undefined;
  return await findClusterOwner(origin?.clusterFile, await findOwnClusterFile(root), window);
}

async function describeCluster(cluster: EmbeddedCluster, root: string): Promise<object> {
  const { bootstrapServers, registryUrl, security } = cluster.address;
  const { clusterFile } = await readOwner(cluster, root);
  return {
    state: 'running',
    owner: cluster.owner,
    bootstrapServers,
    registryUrl,
    environment: getClusterVariables(bootstrapServers.join(','), registryUrl),
    clusterFile,
    login: security.sasl && `SASL ${security.sasl.mechanism}, with a user of the cluster file`,
    ...(await getControl(cluster).then(describeFaults)),
  };
}

/** Returns the applied changes. */
async function apply(
  clusters: McpClusters,
  root: string,
  log: (warning: string) => void,
): Promise<readonly string[]> {
  const cluster = await clusters.select('default');
  if (cluster.owner !== 'server') throw new Error(describeApply(cluster.owner, cluster.address));
  const file = await clusters.loadFile(await findClusterFile(root));
  if (file === undefined) throw new Error(`The workspace has no ${clusterFilePath}.`);
  const plan = await planClusterFile(file, cluster);
  await validatePlan(plan, cluster);
  await applyPlan(plan, cluster);
  for (const note of plan.notes) log(note);
  return plan.changes.map((change) => formatChange(change));
}

/** Returns the retained topics of Kafka Connect. */
async function reset(
  clusters: McpClusters,
  root: string,
  allowsDeletion: boolean,
  log: (warning: string) => void,
): Promise<readonly string[]> {
  const cluster = await clusters.select('default');
  const control = await getControl(cluster);
  const hasVariable = cluster.owner === 'user' && Boolean(process.env[serversVariable]);
  const isAddressGiven = hasVariable && !(await isAddressInherited(process.env));
  const owner = isAddressGiven || cluster.owner === 'server' ? undefined : await readOwner(cluster, root);
  if (!allowsDeletion && owner !== undefined) requireOwnCluster(owner);
  if (!allowsDeletion && !(await canResetFreely(cluster, control, root)))
    throw new Error(
      'Nothing was deleted, because the user started this cluster and it stores its data. If the user agrees to delete all its messages, repeat the call with allowDeletion: true.',
    );
  const removeMessages = () => control.request({ type: 'reset' }, 'done');
  const file = await clusters.loadFile(owner?.clusterFile ?? cluster.address.clusterFile);
  const advice = {
    applyAdvice: describeApply(cluster.owner, cluster.address),
    registryAdvice: describeNoRegistry(cluster.owner),
  };
  const { keptTopics = [] } = await resetCluster(
    file,
    { ...cluster.address, ...advice, log },
    removeMessages,
  );
  return keptTopics;
}

function requireOwnCluster({ kind, folder }: ClusterOwner): void {
  if (kind === 'own') return;
  const reason =
    kind === 'other'
      ? `belongs to the project in ${folder}`
      : 'was started without a cluster file, and may belong to another project';
  throw new Error(
    `Nothing was deleted, because this cluster ${reason}. Ask the user. If the user agrees to delete all its messages, repeat the call with allowDeletion: true.`,
  );
}

/** Returns true for a temporary cluster, and for the cluster that the project's own window runs. */
async function canResetFreely(
  { address }: EmbeddedCluster,
  control: EddyControl,
  root: string,
): Promise<boolean> {
  const { origin } = await control.request({ type: 'status' }, 'status');
  if (origin?.isTemporary) return true;
  const editor = await findEditorCluster(root, address);
  if (editor === undefined || editor.isAttached) return false;
  const servers = address.bootstrapServers.map((server) =>
    server.replace(/^(localhost|\[::1]):/, '127.0.0.1:'),
  );
  return servers.every((server) => editor.bootstrapServers.includes(server));
}
