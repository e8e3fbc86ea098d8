/** The commands that add, import, edit, test, remove and select saved clusters. */

import { nanoid } from 'nanoid';
import * as vscode from 'vscode';
import { getClusterName } from '../../client/clusterName.ts';
import { findClusters } from '../../services/run/preconditions.ts';
import { type ClusterDraft, isComplete } from '../../services/savedClusters/clusterDraft.ts';
import { toRegistryDraft } from '../../services/savedClusters/registryDraft.ts';
import type { RemoteClusters } from '../../services/savedClusters/remoteClusters.ts';
import type { SavedCluster, SecretField } from '../../services/savedClusters/savedCluster.ts';
import { summarizeTest, type TestSummary } from '../../services/savedClusters/summarizeTest.ts';
import { createProbe, testCluster } from '../../services/savedClusters/testCluster.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { findSavedCluster } from '../commands/targets.ts';
import { withStatusProgress } from '../common/progress.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { showDialog, showNotice } from '../common/showNotice.ts';
import {
  promptForCluster,
  promptForLogin,
  promptForNameAndAccess,
  promptForRegistry,
} from './clusterWizard.ts';
import { importFromFile } from './import/importCluster.ts';
import type { WindowClusters } from './windowClusters.ts';

export function remoteCommands(
  clusters: WindowClusters,
  remotes: RemoteClusters,
  log: vscode.LogOutputChannel,
) {
  const runTest = (saved: SavedCluster, draft?: ClusterDraft) =>
    testConnection(clusters, remotes, saved, draft, log);
  return {
    'eddy.cluster.add': async () => {
      const method = await pickAddMethod();
      if (method === 'manual') await add(clusters, remotes, runTest);
      if (method === 'file') await importCluster(clusters, remotes, runTest, undefined, log);
    },
    'eddy.cluster.import': (uri) =>
      importCluster(clusters, remotes, runTest, uri instanceof vscode.Uri ? uri : undefined, log),
    'eddy.cluster.edit': (saved) => edit(clusters, remotes, saved, runTest, promptForCluster),
    'eddy.cluster.editLogin': (saved) => edit(clusters, remotes, saved, runTest, promptForLogin),
    async 'eddy.cluster.editRegistry'({ id = clusters.remote?.id }) {
      const saved = await findSavedCluster(remotes.list, id);
      if (saved !== undefined) await edit(clusters, remotes, saved, runTest, promptForRegistry);
    },
    'eddy.cluster.test': (saved) => testAndNotify(saved, runTest),
    'eddy.cluster.remove': (saved) => remove(clusters, remotes, saved),
    'eddy.cluster.use': ({ id }) => switchCluster(clusters, remotes, id),
  } satisfies Handlers;
}

type RunConnectionTest = (saved: SavedCluster, draft?: ClusterDraft) => Promise<TestSummary>;

const wizardsByFailure = { brokers: promptForCluster, login: promptForLogin, registry: promptForRegistry };

async function pickAddMethod(): Promise<'manual' | 'file' | undefined> {
  const items = [
    {
      label: `$(list-ordered) ${vscode.l10n.t('Enter Settings Manually')}`,
      detail: vscode.l10n.t('Enter the address, security, and authentication step by step'),
      value: 'manual',
    },
    {
      label: `$(file-code) ${vscode.l10n.t('Import from File…')}`,
      detail: vscode.l10n.t('client.properties (Java) or application.yml (Spring)'),
      value: 'file',
    },
  ] as const;
  const title = vscode.l10n.t('Connect to Kafka Cluster');
  return await pick(items, { title });
}

async function add(
  clusters: WindowClusters,
  remotes: RemoteClusters,
  runTest: RunConnectionTest,
): Promise<void> {
  const initialDraft = { saved: blankCluster(), secrets: {}, stored: new Set<SecretField>() };
  await saveNew(clusters, remotes, await promptAndTest(clusters, initialDraft, true, runTest));
}

/**
 * Always prompts for the display name and the access mode, because a configuration file does not contain
 * them. If other settings are missing too, the full wizard runs.
 */
async function importCluster(
  clusters: WindowClusters,
  remotes: RemoteClusters,
  runTest: RunConnectionTest,
  uri: vscode.Uri | undefined,
  log: vscode.LogOutputChannel,
): Promise<void> {
  const imported = await importFromFile(blankCluster(), uri, log);
  if (imported === undefined) return;
  const wizard =
    isComplete(imported) && isComplete(toRegistryDraft(imported)) ? promptForNameAndAccess : undefined;
  await saveNew(clusters, remotes, await promptAndTest(clusters, imported, true, runTest, wizard));
}

function blankCluster(): SavedCluster {
  return {
    id: nanoid(),
    name: '',
    bootstrapServers: [],
    readOnly: true,
    protocol: 'PLAINTEXT',
    headerUrlencode: false,
  };
}

async function saveNew(
  clusters: WindowClusters,
  remotes: RemoteClusters,
  draft: ClusterDraft | undefined,
): Promise<void> {
  if (draft === undefined) return;
  await remotes.save(draft.saved, draft.secrets);
  await clusters.select(draft.saved.id);
}

async function edit(
  clusters: WindowClusters,
  remotes: RemoteClusters,
  saved: SavedCluster,
  runTest: RunConnectionTest,
  wizard: typeof promptForCluster,
): Promise<void> {
  const stored = await loadForPrompt(remotes.storedSecrets(saved.id));
  if (stored === undefined) return;
  const draft = await promptAndTest(clusters, { saved, secrets: {}, stored }, false, runTest, wizard);
  if (draft === undefined) return;
  await remotes.save(draft.saved, draft.secrets);
  await clusters.reconnect(draft.saved.id);
}

/**
 * Runs a wizard and tests the connection. If the test fails, the user can edit the settings or save them
 * anyway.
 * @param firstWizard A shorter wizard for the first attempt.
 */
async function promptAndTest(
  clusters: WindowClusters,
  initialDraft: ClusterDraft,
  isNew: boolean,
  runTest: RunConnectionTest,
  firstWizard: typeof promptForCluster = promptForCluster,
): Promise<ClusterDraft | undefined> {
  let wizard = firstWizard;
  const isNameTaken = (name: string): boolean => {
    // A stored cluster may already share its name, and can be edited without a new one.
    if (!isNew && name === initialDraft.saved.name) return false;
    const others = clusters.choices.all.filter(({ id }) => id !== initialDraft.saved.id);
    return findClusters(name, others).length > 0;
  };
  for (let current: ClusterDraft = { ...initialDraft, isNameTaken }; ;) {
    const draft = await wizard(current, isNew, vscode.l10n);
    if (draft === undefined) return undefined;
    const { failed, text } = await runTest(draft.saved, draft);
    if (failed === undefined) return draft;
    const editLabel = vscode.l10n.t('Edit Settings');
    const saveAnywayLabel = vscode.l10n.t('Save Anyway');
    const message =
      failed === 'registry'
        ? vscode.l10n.t('Cannot connect to the schema registry of {0}.', draft.saved.name)
        : vscode.l10n.t('Cannot connect to {0}.', draft.saved.name);
    const choice = await showDialog('warning', message, text, editLabel, saveAnywayLabel);
    if (choice === saveAnywayLabel) return draft;
    if (choice !== editLabel) return undefined;
    current = draft;
    wizard = wizardsByFailure[failed];
  }
}

async function testAndNotify(saved: SavedCluster, runTest: RunConnectionTest): Promise<void> {
  const summary = await runTest(saved);
  if (summary.failed === undefined) void showNotice('info', prefixWithName(saved, summary.text));
  else void offerEdit(saved, summary);
}

async function offerEdit(saved: SavedCluster, { failed, text }: TestSummary): Promise<void> {
  const edit = vscode.l10n.t('Edit Cluster…');
  const message = prefixWithName(saved, text);
  if ((await showNotice('warning', message, edit)) === edit) {
    await runCommand(failed === 'login' ? 'eddy.cluster.editLogin' : 'eddy.cluster.edit', saved.id);
  }
}

async function remove(clusters: WindowClusters, remotes: RemoteClusters, saved: SavedCluster): Promise<void> {
  const action = vscode.l10n.t('Remove');
  const { id, name, bootstrapServers } = saved;
  const listOtherClusters = () => remotes.list.filter((other) => other.id !== id);
  const shownName = getClusterName({ id, name, bootstrapServers, listOtherClusters });
  const question = vscode.l10n.t('Remove {0} from the list?', shownName);
  const detail = vscode.l10n.t(
    'The connection settings and saved secrets are deleted from VS Code. The cluster itself is not changed.',
  );
  if ((await showDialog('warning', question, detail, action)) !== action) return;
  if (clusters.selected === saved.id) await clusters.select('embedded');
  await remotes.remove(saved.id);
}

async function switchCluster(
  clusters: WindowClusters,
  remotes: RemoteClusters,
  id: string | undefined,
): Promise<void> {
  const selectedId = id ?? (await pickCluster(remotes));
  if (selectedId !== undefined) await clusters.select(selectedId);
}

/** Returns undefined if the user cancels or chooses to add a cluster. */
async function pickCluster(remotes: RemoteClusters): Promise<string | undefined> {
  const items = [
    { label: vscode.l10n.t('Embedded cluster'), icon: 'database', value: 'embedded' },
    ...remotes.list.map(({ id, name, bootstrapServers, readOnly }) => ({
      label: name,
      icon: readOnly ? 'lock' : 'remote',
      description: bootstrapServers[0] ?? '',
      value: id,
    })),
  ];
  const addItem = {
    label: vscode.l10n.t('Connect to Kafka Cluster…'),
    icon: 'add',
    isFallback: true,
    value: '',
  };
  const title = vscode.l10n.t('Select a cluster');
  const picked = await pick([...items, addItem], { title });
  if (picked === '') {
    await runCommand('eddy.cluster.add');
    return undefined;
  }
  return picked;
}

async function testConnection(
  clusters: WindowClusters,
  remotes: RemoteClusters,
  saved: SavedCluster,
  draft: ClusterDraft | undefined,
  log: vscode.LogOutputChannel,
): Promise<TestSummary> {
  const title = vscode.l10n.t('Connecting to {0}…', saved.name);
  const probe = createProbe(clusters.current?.service.profile);
  const findings = await withStatusProgress(title, () =>
    testCluster(() => remotes.loadProfile(saved, draft?.secrets, vscode.l10n), probe),
  );
  const summary = summarizeTest(findings, saved, remotes.currentLocation, vscode.l10n);
  for (const line of summary.lines) log.info(`${saved.name}: ${line}`);
  return summary;
}

/**
 * Prefixes the test result with the cluster's name, unless the result already starts with that name. This is
 * common, because a result starts with the address, and many clusters are named after their address.
 */
function prefixWithName({ name }: SavedCluster, text: string): string {
  return text.startsWith(name) ? text : `${name}: ${text}`;
}
