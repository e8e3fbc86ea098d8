/** The commands about clusters that the user has added: connect, edit, test, remove, use. */

import { nanoid } from 'nanoid';
import * as vscode from 'vscode';
import { type ClusterDraft, isComplete } from '../../connection/clusterDraft.ts';
import { findingText } from '../../connection/doctorWords.ts';
import { testCluster } from '../../connection/examination.ts';
import { registryDraft } from '../../connection/registryDraft.ts';
import type { SavedCluster, SecretField } from '../../connection/savedCluster.ts';
import { elsewhereText } from '../../connection/savedPlace.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { findSavedCluster } from '../commands/targets.ts';
import type { Clusters } from './clusters.ts';
import { promptForCluster, promptForNameAndAccess, promptForRegistry } from './clusterWizard.ts';
import { importFromFile } from './import/importCluster.ts';
import type { RemoteClusters } from './remoteClusters.ts';

export function remoteCommands(clusters: Clusters, remotes: RemoteClusters, log: vscode.LogOutputChannel) {
  const examine = (saved: SavedCluster, draft?: ClusterDraft) => examineCluster(remotes, saved, draft, log);
  return {
    'eddy.cluster.add': async () => {
      const way = await pickWay();
      if (way === 'manual') await add(clusters, remotes, examine);
      if (way === 'file') await importOne(clusters, remotes, examine, undefined, log);
    },
    'eddy.cluster.import': (uri) =>
      importOne(clusters, remotes, examine, uri instanceof vscode.Uri ? uri : undefined, log),
    'eddy.cluster.edit': (saved) => edit(clusters, remotes, saved, examine, promptForCluster),
    async 'eddy.cluster.editRegistry'({ id = clusters.remote?.id }) {
      const saved = await findSavedCluster(remotes.list, id);
      if (saved !== undefined) await edit(clusters, remotes, saved, examine, promptForRegistry);
    },
    'eddy.cluster.test': (saved) => test(saved, examine),
    'eddy.cluster.remove': (saved) => remove(clusters, remotes, saved),
    'eddy.cluster.use': ({ id }) => use(clusters, remotes, id),
  } satisfies Handlers;
}

/** What the doctor says. */
interface Examination {
  readonly failed: 'brokers' | 'registry' | undefined;
  readonly text: string;
}

type Examine = (saved: SavedCluster, draft?: ClusterDraft) => Promise<Examination>;

async function pickWay(): Promise<'manual' | 'file' | undefined> {
  const items = [
    {
      label: `$(list-ordered) ${vscode.l10n.t('Enter Settings Manually')}`,
      detail: vscode.l10n.t('Enter the address, security, and authentication step by step'),
      way: 'manual',
    },
    {
      label: `$(file-code) ${vscode.l10n.t('Import from File…')}`,
      detail: vscode.l10n.t('client.properties (Java) or application.yml (Spring)'),
      way: 'file',
    },
  ] as const;
  const title = vscode.l10n.t('Connect to Kafka Cluster');
  return (await vscode.window.showQuickPick(items, { title }))?.way;
}

async function add(clusters: Clusters, remotes: RemoteClusters, examine: Examine): Promise<void> {
  const start = { saved: blankCluster(), secrets: {}, stored: new Set<SecretField>() };
  await saveNew(clusters, remotes, await askUntilItWorks(start, true, examine));
}

/**
 * A file knows neither a name nor whether one may write; what else it leaves open is asked as of any new
 * cluster.
 */
async function importOne(
  clusters: Clusters,
  remotes: RemoteClusters,
  examine: Examine,
  uri: vscode.Uri | undefined,
  log: vscode.LogOutputChannel,
): Promise<void> {
  const imported = await importFromFile(blankCluster(), uri, log);
  if (imported === undefined) return;
  const ask =
    isComplete(imported) && isComplete(registryDraft(imported)) ? promptForNameAndAccess : undefined;
  await saveNew(clusters, remotes, await askUntilItWorks(imported, true, examine, ask));
}

function blankCluster(): SavedCluster {
  return {
    id: nanoid(),
    name: '',
    bootstrapServers: [],
    readOnly: false,
    protocol: 'PLAINTEXT',
    headerUrlencode: false,
  };
}

async function saveNew(
  clusters: Clusters,
  remotes: RemoteClusters,
  draft: ClusterDraft | undefined,
): Promise<void> {
  if (draft === undefined) return;
  await remotes.save(draft.saved, draft.secrets);
  await clusters.select(draft.saved.id);
}

async function edit(
  clusters: Clusters,
  remotes: RemoteClusters,
  saved: SavedCluster,
  examine: Examine,
  ask: typeof promptForCluster,
): Promise<void> {
  const start = { saved, secrets: {}, stored: await remotes.storedSecrets(saved.id) };
  const draft = await askUntilItWorks(start, false, examine, ask);
  if (draft === undefined) return;
  await remotes.save(draft.saved, draft.secrets);
  await clusters.reconnect(draft.saved.id);
}

/**
 * Tests what was answered. Where it does not work, nothing is lost: it can be mended, or kept as it is.
 * @param askFirst asks less than everything, the first time
 */
async function askUntilItWorks(
  start: ClusterDraft,
  isNew: boolean,
  examine: Examine,
  askFirst: typeof promptForCluster = promptForCluster,
): Promise<ClusterDraft | undefined> {
  let ask = askFirst;
  for (let known = start; ; ) {
    const draft = await ask(known, isNew, vscode.l10n);
    if (draft === undefined) return undefined;
    const { failed, text } = await examine(draft.saved, draft);
    if (failed === undefined) return draft;
    const change = vscode.l10n.t('Edit Settings');
    const keep = vscode.l10n.t('Save Anyway');
    const message =
      failed === 'registry'
        ? vscode.l10n.t('Cannot connect to the schema registry of {0}.', draft.saved.name)
        : vscode.l10n.t('Cannot connect to {0}.', draft.saved.name);
    const choice = await vscode.window.showWarningMessage(
      message,
      { modal: true, detail: text },
      change,
      keep,
    );
    if (choice === keep) return draft;
    if (choice !== change) return undefined;
    known = draft;
    ask = failed === 'registry' ? promptForRegistry : promptForCluster;
  }
}

async function test(saved: SavedCluster, examine: Examine): Promise<void> {
  const { failed, text } = await examine(saved);
  if (failed === undefined) void vscode.window.showInformationMessage(named(saved, text));
  else await offerEdit(saved, text);
}

async function offerEdit(saved: SavedCluster, text: string): Promise<void> {
  const edit = vscode.l10n.t('Edit Cluster…');
  const message = named(saved, text);
  if ((await vscode.window.showWarningMessage(message, edit)) === edit) {
    await runCommand('eddy.cluster.edit', saved.id);
  }
}

async function remove(clusters: Clusters, remotes: RemoteClusters, saved: SavedCluster): Promise<void> {
  const action = vscode.l10n.t('Remove');
  const question = vscode.l10n.t('Remove {0} from the list?', saved.name);
  const detail = vscode.l10n.t(
    'The connection settings and saved secrets are deleted from VS Code. The cluster itself is not changed.',
  );
  if ((await vscode.window.showWarningMessage(question, { modal: true, detail }, action)) !== action) return;
  if (clusters.selected === saved.id) await clusters.select('embedded');
  await remotes.remove(saved.id);
}

async function use(clusters: Clusters, remotes: RemoteClusters, id: string | undefined): Promise<void> {
  const chosen = id ?? (await pick(clusters, remotes));
  if (chosen !== undefined) await clusters.select(chosen);
}

/** undefined = the user changed their mind. `add` goes on to the questions about a new one. */
async function pick(clusters: Clusters, remotes: RemoteClusters): Promise<string | undefined> {
  const items = [
    { label: `$(database) ${vscode.l10n.t('Embedded cluster')}`, id: 'embedded' },
    ...remotes.list.map(({ id, name, bootstrapServers, readOnly }) => ({
      label: `$(${readOnly ? 'lock' : 'remote'}) ${name}`,
      description: bootstrapServers[0] ?? '',
      id,
    })),
  ].map((item) => ({ ...item, picked: item.id === clusters.selected }));
  const addItem = { label: `$(add) ${vscode.l10n.t('Connect to Kafka Cluster…')}`, id: '' };
  const title = vscode.l10n.t('Select a cluster');
  const picked = await vscode.window.showQuickPick([...items, addItem], { title });
  if (picked?.id === '') {
    await runCommand('eddy.cluster.add');
    return undefined;
  }
  return picked?.id;
}

async function examineCluster(
  remotes: RemoteClusters,
  saved: SavedCluster,
  draft: ClusterDraft | undefined,
  log: vscode.LogOutputChannel,
): Promise<Examination> {
  const title = vscode.l10n.t('Connecting to {0}…', saved.name);
  const options = { location: vscode.ProgressLocation.Notification, title };
  const findings = await vscode.window.withProgress(options, () =>
    testCluster(() => remotes.profileOf(saved, draft?.secrets)),
  );
  const isWell = findings.some(({ kind }) => kind === 'well');
  const elsewhere = isWell ? undefined : elsewhereText(saved, remotes.here, vscode.l10n);
  const lines = [...findings.map((finding) => findingText(finding, vscode.l10n)), elsewhere ?? []].flat();
  for (const line of lines) log.info(`${saved.name}: ${line}`);
  const ofRegistry = findings.find((finding) => finding.kind === 'registryFailed');
  if (isWell && ofRegistry !== undefined) return { failed: 'registry', text: ofRegistry.reason };
  return { failed: isWell ? undefined : 'brokers', text: lines.join('\n') };
}

/** Many a cluster is called by its address, which a finding begins with. */
function named({ name }: SavedCluster, text: string): string {
  return text.startsWith(name) ? text : `${name}: ${text}`;
}
