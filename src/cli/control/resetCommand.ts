/** The `reset` command: removes the messages of a running Eddy cluster, and runs its seed files again. */
import { UsageError } from '../../base/errors.ts';
import { describeKeptTopics } from '../../cluster/diagnosis/connect/describeKeptTopics.ts';
import { findEditorCluster } from '../../services/project/editorCluster.ts';
import { type LoadedClusterFile, loadClusterFile } from '../../services/project/loadClusterFile.ts';
import { resetCluster } from '../../services/project/resetCluster.ts';
import { printPreview } from '../admin/subcommands.ts';
import { parseClusterArguments } from '../common/clusterCommand.ts';
import { confirm } from '../common/confirm.ts';
import { printError, writeStdout } from '../common/output.ts';
import { type ControlledCluster, withControl } from './withControl.ts';

const options = { yes: { type: 'boolean' } } as const;

export async function resetCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, options);
  if (positionals.length > 0)
    throw new UsageError(
      `unexpected argument: ${positionals[0]}. reset empties all topics. For offsets, use "eddy group reset"`,
    );
  return await withControl({ ...values, isChange: true }, async (cluster) => {
    const { control, profile, status } = cluster;
    const file = await loadFile(cluster);
    const risk = describeRisk(cluster);
    if (risk !== undefined) {
      printPreview(`${risk} A reset removes the messages of all its topics.\n`);
      if (!(await confirm('Reset the cluster?', values.yes))) return 1;
    }
    const removeMessages = () => control.request({ type: 'reset' }, 'done');
    const { bootstrapServers, security = {} } = profile;
    const target = { bootstrapServers, security, registryUrl: status.schemaRegistry?.url, log: printError };
    const { keptTopics = [] } = await (file === undefined
      ? removeMessages()
      : resetCluster(file, target, removeMessages));
    if (keptTopics.length > 0) printError(describeKeptTopics(keptTopics));
    await writeStdout('reset\n');
    return 0;
  });
}

/** Loads the cluster's own file, which is not always the nearest one. */
async function loadFile({ status, profile }: ControlledCluster): Promise<LoadedClusterFile | undefined> {
  // An editor can start to use a file while its cluster runs.
  const editor = await findEditorCluster(process.cwd());
  const isEditor = profile.bootstrapServers.every((server) => editor?.bootstrapServers.includes(server));
  const path = (isEditor ? editor : status.origin)?.clusterFile;
  if (path === undefined) return undefined;
  // Seed files can contain secrets, so a server on another machine must not select them.
  if (!profile.bootstrapServers.every((server) => /^(127\.0\.0\.1|localhost|\[::1\]):/.test(server)))
    throw new UsageError(
      'nothing was changed, because the cluster file is on the machine of the cluster. Run reset there, with a loopback address',
    );
  return await loadClusterFile(path);
}

/** Returns why the user must confirm the reset, or undefined for a temporary cluster of this project. */
function describeRisk({ status: { origin }, isOtherProject }: ControlledCluster): string | undefined {
  if (origin?.isTemporary !== true) return 'This cluster stores its data.';
  return isOtherProject ? `This cluster belongs to ${origin.clusterFile}.` : undefined;
}
