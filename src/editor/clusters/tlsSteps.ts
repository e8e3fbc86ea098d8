/** The wizard steps for TLS: the trusted CA, the expected server name and the client certificate. */
import { homedir } from 'node:os';
import * as vscode from 'vscode';
import type { Localizer } from '../../base/localizer.ts';
import { type ClusterDraft, hasSecret } from '../../services/savedClusters/clusterDraft.ts';
import { readCertificateFile } from '../../services/savedClusters/keyStore/certificateFile.ts';
import { type SavedCluster, usesTls } from '../../services/savedClusters/savedCluster.ts';
import { promptChoice, promptText, type StepHeader } from '../common/wizard.ts';
import { applyToDraft, type ClusterStep, type ClusterStepResult, secretStep } from './clusterStep.ts';

export function tlsSteps(l10n: Localizer): readonly ClusterStep[] {
  const certificate = l10n.t('Client certificate, if the brokers require one');
  return [...authoritySteps(l10n), serverNameStep(hasTls, l10n), ...identitySteps(certificate, l10n)];
}

/** The steps for the CA file and, if it is a trust store, its password. */
export function authoritySteps(l10n: Localizer): readonly ClusterStep[] {
  const stores = new Set<string | undefined>();
  const placeholder = l10n.t('Certificate authority (CA) to trust');
  const password = l10n.t('Trust store password. Leave it empty if there is none.');
  const hasStore = (draft: ClusterDraft): boolean => hasTls(draft) && stores.has(draft.saved.caFile);
  return [
    fileStep(
      'ca',
      { placeholder, none: l10n.t('CAs trusted by Node.js and the system') },
      hasTls,
      stores,
      l10n,
    ),
    secretStep('trustStorePassword', { prompt: password, none: l10n.t('No password') }, hasStore, l10n),
  ];
}

/** The steps for the client certificate and its private key, or for a key store, and for their passwords. */
export function identitySteps(placeholder: string, l10n: Localizer): readonly ClusterStep[] {
  const stores = new Set<string | undefined>();
  const hasCertificate = (draft: ClusterDraft): boolean => hasTls(draft) && hasPem(draft, 'cert');
  const needsKey = (draft: ClusterDraft): boolean =>
    hasCertificate(draft) && !stores.has(draft.saved.certFile);
  const hasStore = (draft: ClusterDraft): boolean =>
    hasCertificate(draft) && (stores.has(draft.saved.certFile) || stores.has(draft.saved.keyFile));
  const hasPemKey = (draft: ClusterDraft): boolean =>
    needsKey(draft) && hasPem(draft, 'key') && !hasStore(draft);
  const none = l10n.t('None');
  const key = { placeholder: l10n.t('Private key of the client certificate'), none };
  const storePassword = l10n.t('Key store password. Leave it empty if there is none.');
  const keyPassword = l10n.t('Key password. Leave it empty if it is the same as the key store password.');
  const passphrase = l10n.t('Private key passphrase. Leave it empty if there is none.');
  return [
    fileStep('cert', { placeholder, none }, hasTls, stores, l10n),
    fileStep('key', key, needsKey, stores, l10n),
    secretStep('keyStorePassword', { prompt: storePassword, none: l10n.t('No password') }, hasStore, l10n),
    secretStep(
      'passphrase',
      { prompt: keyPassword, none: l10n.t('Same as the key store password') },
      hasStore,
      l10n,
    ),
    secretStep('passphrase', { prompt: passphrase, none: l10n.t('No passphrase') }, hasPemKey, l10n),
  ];
}

function hasTls({ saved }: ClusterDraft): boolean {
  return usesTls(saved);
}

/**
 * Behind a tunnel or proxy, the name in a broker's certificate differs from the address that the client
 * connects to.
 */
function serverNameStep(isNeeded: (draft: ClusterDraft) => boolean, l10n: Localizer): ClusterStep {
  const choices = [
    { label: l10n.t('Broker address'), value: 'address' },
    {
      label: l10n.t('Other name…'),
      detail: l10n.t('For a tunnel or proxy. The name is also sent as the TLS server name (SNI).'),
      value: 'other',
    },
    {
      label: l10n.t('Do not check the name'),
      detail: l10n.t('Checks only the CA. Anyone with a certificate from this CA can impersonate a broker.'),
      value: 'any',
    },
  ] as const;
  const run = async (draft: ClusterDraft, position: StepHeader): Promise<ClusterStepResult> => {
    const { serverName, anyName } = draft.saved;
    const current = anyName === true ? 'any' : serverName === undefined ? 'address' : 'other';
    const placeholder = l10n.t('Expected name in the broker certificate');
    const choice = await promptChoice<'address' | 'other' | 'any'>(placeholder, choices, current, position);
    if (choice.kind !== 'next' || choice.value !== 'other') {
      const skipsNameCheck = choice.kind === 'next' && choice.value === 'any' ? true : undefined;
      return applyToDraft(draft, choice, () => ({ serverName: undefined, anyName: skipsNameCheck }));
    }
    const requiredMessage = l10n.t('Enter a name.');
    const validate = (text: string) => (text === '' ? requiredMessage : undefined);
    const prompt = l10n.t('Name in the certificate, for example kafka.example.com');
    const name = await promptText({ prompt, value: serverName ?? '', validate }, position);
    if (name.kind === 'back') return await run(draft, position);
    return applyToDraft(draft, name, (text) => ({ serverName: text, anyName: undefined }));
  };
  return { isNeeded, run };
}

type PemField = 'ca' | 'cert' | 'key';

function hasPem(draft: ClusterDraft, pem: PemField): boolean {
  return draft.saved[`${pem}File`] !== undefined || hasInlinePem(draft, pem);
}

/**
 * An imported cluster can have PEM text instead of a file. The key is stored as a secret, and certificates as
 * plain settings.
 */
function hasInlinePem(draft: ClusterDraft, pem: PemField): boolean {
  return pem === 'key' ? hasSecret(draft, 'key') : draft.saved[pem] !== undefined;
}

/** @param stores receives the file's path if it is a Java store, which enables the password steps */
function fileStep(
  pem: PemField,
  { placeholder, none }: { readonly placeholder: string; readonly none: string },
  isNeeded: (draft: ClusterDraft) => boolean,
  stores: Set<string | undefined>,
  l10n: Localizer,
): ClusterStep {
  const run = async (draft: ClusterDraft, position: StepHeader): Promise<ClusterStepResult> => {
    const file = draft.saved[`${pem}File`];
    const existingLabel = file ?? (hasInlinePem(draft, pem) ? l10n.t('Use the imported one') : undefined);
    const choices = [
      { label: none, value: 'none' },
      { label: l10n.t('Select file…'), description: 'PEM, JKS, PKCS12', value: 'choose' },
      ...(existingLabel === undefined ? [] : [{ label: existingLabel, value: 'keep' }]),
    ];
    const result = await promptChoice(
      placeholder,
      choices,
      existingLabel === undefined ? 'none' : 'keep',
      position,
    );
    if (result.kind !== 'next') return result;
    if (result.value === 'none') return { kind: 'next', value: withFile(draft, pem, undefined) };
    const path = result.value === 'keep' ? file : await pickFile(l10n);
    if (path !== undefined && (await isStore(path, l10n))) stores.add(path);
    if (result.value === 'keep') return { kind: 'next', value: {} };
    return path === undefined
      ? await run(draft, position)
      : { kind: 'next', value: withFile(draft, pem, path) };
  };
  return { isNeeded, run };
}

/** An unreadable file is reported by the connection test that follows the wizard. */
function isStore(path: string, l10n: Localizer): Promise<boolean> {
  return readCertificateFile(path, l10n).then(
    ({ type }) => type !== 'PEM',
    () => false,
  );
}

/** Replaces the current file or PEM text with `file`, or removes it if `file` is undefined. */
function withFile(
  { saved, secrets }: ClusterDraft,
  pem: PemField,
  file: string | undefined,
): Partial<ClusterDraft> {
  const { [`${pem}File` as const]: _, ...rest } = saved;
  const updated = { ...rest, ...(file === undefined ? {} : { [`${pem}File`]: file }) };
  if (pem === 'key') return { saved: updated, secrets: { ...secrets, key: null } };
  const { [pem]: __, ...withoutText } = updated;
  if (pem === 'ca') return { saved: withoutText, secrets: { ...secrets, trustStorePassword: null } };
  // A file with both the certificate and the key is replaced as a whole.
  const { keyFile, ...withoutKey }: SavedCluster = withoutText;
  const keepsKey = keyFile !== saved.certFile || keyFile === file;
  return { saved: keepsKey ? withoutText : withoutKey, secrets: { ...secrets, keyStorePassword: null } };
}

async function pickFile(l10n: Localizer): Promise<string | undefined> {
  const extensions = ['pem', 'crt', 'cer', 'key', 'jks', 'p12', 'pfx', 'pkcs12', 'keystore', 'truststore'];
  const [file] =
    (await vscode.window.showOpenDialog({
      title: l10n.t('Select Certificate or Key File'),
      defaultUri: vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file(homedir()),
      filters: { 'PEM, JKS, PKCS12': extensions, [l10n.t('All files')]: ['*'] },
    })) ?? [];
  return file?.fsPath;
}
