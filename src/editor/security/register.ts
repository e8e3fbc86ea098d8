/**
 * The security commands of the embedded cluster, and the prompt to restart it after a security setting
 * changes.
 */

import { isDeepStrictEqual } from 'node:util';
import * as vscode from 'vscode';
import {
  createEmbeddedSecurity,
  type EmbeddedSecurity,
  type SecuritySettings,
  sanitizeSecuritySettings,
} from '../../services/clusters/embedded/embeddedSecurity.ts';
import type { KeyStore } from '../../services/clusters/embedded/keyStore.ts';
import { usesSasl } from '../../services/savedClusters/savedCluster.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { nameLocalCluster } from '../clusters/nameLocalCluster.ts';
import { clusterSection } from '../clusters/settings.ts';
import type { Handlers } from '../commands/register.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { input, pick } from '../common/quickInputs.ts';
import { showNotice, showStatus } from '../common/showNotice.ts';
import { ClientSetups } from './clientSetups.ts';

/**
 * Builds the security configuration from the current settings.
 * @throws {Error} If the certificates cannot be written.
 */
export async function readSecurity(keys: KeyStore): Promise<EmbeddedSecurity> {
  const settings = readSecuritySettings();
  return createEmbeddedSecurity(settings, await keys.loadKeys(settings), Date.now());
}

export function registerSecurity(
  { subscriptions }: vscode.ExtensionContext,
  local: LocalCluster,
  keys: KeyStore,
) {
  const setups = new ClientSetups(local, keys);
  const offerRestart = createRestartPrompt(local, keys);
  subscriptions.push(
    setups,
    vscode.workspace.onDidChangeConfiguration((event) =>
      changesSecurity(event) ? offerRestart() : undefined,
    ),
  );
  return {
    'eddy.cluster.showClientSetup': ({ user }) => setups.show(user),
    async 'eddy.cluster.openCertificate'() {
      // Creates the certificate if the cluster has never been started.
      await readSecurity(keys);
      await showTextDocument(vscode.Uri.file(keys.caFile));
    },
    async 'eddy.cluster.setPassword'({ user }) {
      const file = local.projectFile;
      if (user !== undefined && file !== undefined && isFileUser(user, file.content.users))
        await offerClusterFile(user, file.path);
      else if (await promptForPassword(keys, user)) await offerRestart();
    },
  } satisfies Handlers;
}

/**
 * Returns a function that prompts the user to restart the cluster. The cluster is never restarted
 * automatically, because applications may be connected. VS Code replaces an earlier notification that has
 * the same text.
 */
function createRestartPrompt(local: LocalCluster, keys: KeyStore): () => Promise<void> {
  return async () => {
    if (local.status.kind !== 'running') return;
    // If this fails, the next start reports the error.
    const newSecurity = await readSecurity(keys).catch(() => undefined);
    if (isDeepStrictEqual(newSecurity?.listener, local.security.listener)) return;
    const restart = vscode.l10n.t('Restart');
    const message = vscode.l10n.t('The security settings take effect when the Kafka cluster restarts.');
    const choice = await showNotice('info', nameLocalCluster(message, local), restart);
    if (choice !== restart) return;
    await local.restartOnSamePorts();
    if (local.status.kind !== 'running') return;
    showStatus(
      nameLocalCluster(
        vscode.l10n.t('Clients now connect with {0}.', local.security.settings.protocol),
        local,
      ),
    );
  };
}

/** Returns true if the password comes from the cluster file. A user in the settings overrides the file. */
function isFileUser(user: string, fileUsers: Readonly<Record<string, string>> = {}): boolean {
  const settings = readSecuritySettings();
  return Object.hasOwn(fileUsers, user) && !(usesSasl(settings) && settings.users.includes(user));
}

async function offerClusterFile(user: string, path: string): Promise<void> {
  const open = vscode.l10n.t('Open File');
  const message = vscode.l10n.t(
    'The password of "{0}" comes from the cluster file. To change it, edit "users" in that file.',
    user,
  );
  if ((await showNotice('info', message, open)) === open) await showTextDocument(vscode.Uri.file(path));
}

async function promptForPassword(keys: KeyStore, requestedUser: string | undefined): Promise<boolean> {
  const { users } = readSecuritySettings();
  const title = vscode.l10n.t('Set Password');
  const items = users.map((label) => ({ label, value: label }));
  const user = requestedUser ?? (await pick(items, { title }));
  if (user === undefined) return false;
  const prompt = vscode.l10n.t('Password of {0} (saved in VS Code secret storage)', user);
  const password = await input({ title, prompt, password: true });
  if (password === undefined || password === '') return false;
  await keys.setPassword(user, password);
  return true;
}

/** The name of each security setting in `eddy.cluster`. */
const settingNames = {
  protocol: 'securityProtocol',
  clientCertificates: 'clientCertificates',
  mechanisms: 'saslMechanisms',
  users: 'users',
  authorizer: 'authorizer',
  superUsers: 'superUsers',
  allowsWithoutAcl: 'allowEveryoneIfNoAclFound',
} as const satisfies Record<keyof SecuritySettings, string>;

function readSecuritySettings(): SecuritySettings {
  const section = vscode.workspace.getConfiguration(clusterSection);
  const entries = Object.entries(settingNames).map(([name, setting]) => [name, section.get(setting)]);
  return sanitizeSecuritySettings(Object.fromEntries(entries));
}

function changesSecurity(event: vscode.ConfigurationChangeEvent): boolean {
  return Object.values(settingNames).some((name) => event.affectsConfiguration(`${clusterSection}.${name}`));
}
