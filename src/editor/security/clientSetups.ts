/**
 * Shows the configuration that an application needs to connect to the embedded cluster, in a virtual
 * document.
 */
import * as vscode from 'vscode';
import { appendClusterName } from '../../client/clusterName.ts';
import {
  type ChosenLogin,
  createClientAccess,
  type EmbeddedSecurity,
  hasUsers,
} from '../../services/clusters/embedded/embeddedSecurity.ts';
import type { KeyStore } from '../../services/clusters/embedded/keyStore.ts';
import {
  generateClientSetup,
  type SetupFormat,
  setupFormats,
} from '../../services/savedClusters/clientSetup.ts';
import { usesSasl } from '../../services/savedClusters/savedCluster.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { offerStart } from '../clusters/offerStart.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { showNotice } from '../common/showNotice.ts';
import { mapStepResult, promptChoice, runWizard, type WizardStep } from '../common/wizard.ts';

const scheme = 'eddy-client';

interface SetupSelection extends ChosenLogin {
  readonly format: SetupFormat;
}

const formatLabels: Readonly<Record<SetupFormat, string>> = {
  java: 'Java',
  spring: 'Spring Boot',
  node: 'Node.js (KafkaJS)',
  python: 'Python (confluent-kafka)',
};

/** The conventional file name for each format. */
const fileNames: Readonly<Record<SetupFormat, string>> = {
  java: 'client.properties',
  spring: 'application.yml',
  node: 'kafka.mjs',
  python: 'kafka_config.py',
};

export class ClientSetups implements vscode.TextDocumentContentProvider, vscode.Disposable {
  readonly #local: LocalCluster;
  readonly #keys: KeyStore;
  readonly #texts = new Map<string, string>();
  readonly #changed = new vscode.EventEmitter<vscode.Uri>();
  readonly #registration: vscode.Disposable;

  readonly onDidChange = this.#changed.event;

  constructor(local: LocalCluster, keys: KeyStore) {
    this.#local = local;
    this.#keys = keys;
    this.#registration = vscode.workspace.registerTextDocumentContentProvider(scheme, this);
  }

  provideTextDocumentContent({ path }: vscode.Uri): string {
    return this.#texts.get(path) ?? '';
  }

  dispose(): void {
    this.#changed.dispose();
    this.#registration.dispose();
  }

  /**
   * @param user The user to configure. If omitted and there are several users, the command prompts for one.
   */
  async show(user?: string): Promise<void> {
    const local = this.#local;
    if (local.connection === undefined) await local.pendingStart;
    if (local.connection === undefined && !(await offerStart(local))) return;
    const { connection, security } = local;
    if (connection === undefined) return;
    const title = appendClusterName(
      vscode.l10n.t('Client Configuration'),
      connection.service.profile,
      vscode.l10n,
    );
    const selected = await promptForSetup(title, security, user);
    if (selected === undefined) return;
    const { bootstrapServers } = connection.service.profile;
    const paths = { caFile: this.#keys.caFile, clientFile: this.#keys.clientFile(selected.user) };
    const text = generateClientSetup(selected.format, {
      bootstrapServers,
      schemaRegistryUrl: connection.registry?.url,
      ...createClientAccess(security, selected, paths),
    });
    const uri = vscode.Uri.from({ scheme, path: `/${fileNames[selected.format]}` });
    this.#texts.set(uri.path, text);
    this.#changed.fire(uri);
    const document = await vscode.workspace.openTextDocument(uri);
    // Select the whole text, so that it can be copied with one shortcut.
    const selection = new vscode.Range(0, 0, text.split('\n').length, 0);
    await showTextDocument(document, { preview: false, selection });
  }
}

async function notifyNoUsers(): Promise<void> {
  const open = vscode.l10n.t('Open Settings');
  const message = vscode.l10n.t('The cluster has no users for applications. Add one in the settings first.');
  if ((await showNotice('warning', message, open)) === open)
    await vscode.commands.executeCommand('workbench.action.openSettings', 'eddy.cluster.users');
}

async function promptForSetup(
  title: string,
  { settings }: EmbeddedSecurity,
  user: string | undefined,
): Promise<SetupSelection | undefined> {
  const { users, mechanisms } = settings;
  if (hasUsers(settings) && users.length === 0) return void notifyNoUsers();
  const [firstUser = ''] = users;
  const [strongestMechanism = 'PLAIN'] = mechanisms;
  const steps: readonly WizardStep<SetupSelection>[] = [
    {
      isNeeded: () => hasUsers(settings) && user === undefined && users.length > 1,
      run: async (state, position) => {
        const choices = users.map((value) => ({ label: value, value }));
        const result = await promptChoice(vscode.l10n.t('User'), choices, state.user, position);
        return mapStepResult(result, (value) => ({ user: value }));
      },
    },
    {
      isNeeded: () => usesSasl(settings) && mechanisms.length > 1,
      run: async (state, position) => {
        const choices = mechanisms.map((value) => ({ label: value, value }));
        const placeholder = vscode.l10n.t('Authentication mechanism (sasl.mechanism)');
        const result = await promptChoice(placeholder, choices, state.mechanism, position);
        return mapStepResult(result, (mechanism) => ({ mechanism }));
      },
    },
    {
      run: async (state, position) => {
        const choices = setupFormats.map((value) => ({
          label: formatLabels[value],
          description: fileNames[value],
          value,
        }));
        const result = await promptChoice(vscode.l10n.t('Application'), choices, state.format, position);
        return mapStepResult(result, (format) => ({ format }));
      },
    },
  ];
  const initialUser = user !== undefined && users.includes(user) ? user : firstUser;
  return await runWizard(title, steps, {
    user: initialUser,
    mechanism: strongestMechanism,
    format: 'java',
  });
}
