/** The `reset` command: removes the messages of a running Eddy cluster, and runs its seed files again. */
import { realpathSync } from 'node:fs';
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { describeKeptTopics } from '../../cluster/diagnosis/connect/describeKeptTopics.ts';
import { type EditorCluster, findEditorCluster } from '../../services/project/editorCluster.ts';
import {
  type ClusterOwner,
  findClusterOwner,
  findOwnClusterFile,
} from '../../services/project/findClusterOwner.ts';
import { type LoadedClusterFile, loadClusterFile } from '../../services/project/loadClusterFile.ts';
import { resetCluster } from '../../services/project/resetCluster.ts';
import { printPreview } from '../admin/subcommands.ts';
import { describeApplyCommand, parseClusterArguments } from '../common/clusterCommand.ts';
import { confirm } from '../common/confirm.ts';
import { printError, writeStdout } from '../common/output.ts';
import { resetDefinition } from '../definitions/controlDefinitions.ts';
import { type ControlledCluster, withControl } from './withControl.ts';

export async function resetCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, resetDefinition.options);
  if (positionals.length > 0)
    throw new UsageError(
      `unexpected argument: ${positionals[0]}. reset empties all topics. For offsets, use "eddy group reset"`,
    );
  return await withControl({ ...values, isChange: true }, async (cluster) => {
    const { control, profile, status } = cluster;
    const announced = await findEditorCluster(process.cwd());
    const editor = announced?.isAttached ? undefined : announced;
    const isEditor = profile.bootstrapServers.every((server) => editor?.bootstrapServers.includes(server));
    const ownFile = await findOwnClusterFile(process.cwd());
    const owner = await findClusterOwner(status.origin?.clusterFile, ownFile, isEditor ? editor : undefined);
    const file = await loadFile(cluster, owner.clusterFile);
    // A further file of the project, such as `ci/cluster.json`, describes another cluster.
    const isFurtherFile = file && ownFile && realpathSync.native(file.path) !== realpathSync.native(ownFile);
    const risk = describeRisk(cluster, owner, Boolean(isFurtherFile), isEditor ? undefined : editor);
    if (risk !== undefined) {
      printPreview(`${risk} A reset removes the messages of all its topics.\n`);
      if (!(await confirm('Reset the cluster?', values.yes))) return 1;
    }
    const removeMessages = () => control.request({ type: 'reset' }, 'done');
    const { bootstrapServers, security = {} } = profile;
    const target = { bootstrapServers, security, registryUrl: status.schemaRegistry?.url, log: printError };
    const otherFile = { file: file?.path, 'bootstrap-servers': bootstrapServers.join(',') };
    const selection = isFurtherFile || ownFile === undefined ? { ...values, ...otherFile } : values;
    const applyAdvice = describeApplyCommand(selection, englishLocalizer);
    const { keptTopics = [] } = await resetCluster(file, { ...target, applyAdvice }, removeMessages);
    if (keptTopics.length > 0) printError(describeKeptTopics(keptTopics));
    await writeStdout('reset\n');
    return 0;
  });
}

/** Loads the cluster's own file, which is not always the nearest one. */
async function loadFile(
  { profile }: ControlledCluster,
  path: string | undefined,
): Promise<LoadedClusterFile | undefined> {
  if (path === undefined) return undefined;
  // Seed files can contain secrets, so a server on another machine must not select them.
  if (!profile.bootstrapServers.every((server) => /^(127\.0\.0\.1|localhost|\[::1\]):/.test(server)))
    throw new UsageError(
      'nothing was changed, because the cluster file is on the machine of the cluster. Run reset there, with a loopback address',
    );
  return await loadClusterFile(path);
}

/** Returns why the user must confirm the reset, or undefined for a temporary cluster of this project. */
function describeRisk(
  { status, addressOrigin }: ControlledCluster,
  owner: ClusterOwner,
  isFurtherFile: boolean,
  editorElsewhere: EditorCluster | undefined,
): string | undefined {
  const isOtherProject = addressOrigin !== 'user' && owner.kind === 'other';
  if (isOtherProject || (addressOrigin === 'project' && isFurtherFile))
    return `This cluster belongs to ${owner.clusterFile}.`;
  if (addressOrigin === 'project' && editorElsewhere !== undefined)
    return `The editor runs this project's cluster at ${editorElsewhere.bootstrapServers.join(',')}. This is another cluster.`;
  return status.origin?.isTemporary ? undefined : 'This cluster stores its data.';
}
