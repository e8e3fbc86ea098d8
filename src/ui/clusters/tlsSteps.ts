/** The wizard steps for TLS: the trusted CA, the expected server name and the client certificate. */
import { homedir } from 'node:os';
import * as vscode from 'vscode';
import type { Localizer } from '../../base/localizer.ts';
import { type ClusterDraft, hasSecret } from '../../connection/clusterDraft.ts';
import { usesTls } from '../../connection/savedCluster.ts';
import { promptChoice, promptText, type StepHeader } from '../common/wizard.ts';
import { applyToDraft, type ClusterStep, type ClusterStepResult, secretStep } from './clusterStep.ts';

export function tlsSteps(l10n: Localizer): readonly ClusterStep[] {
  const certificate = l10n.t('Client certificate, if the brokers require one');
  return [authorityStep(l10n), serverNameStep(hasTls, l10n), ...identitySteps(certificate, l10n)];
}

export function authorityStep(l10n: Localizer): ClusterStep {
  const placeholder = l10n.t('Certificate authority (CA) to trust');
  return pemStep('ca', { placeholder, none: l10n.t('CAs trusted by Node.js') }, hasTls, l10n);
}

/** The steps for the client certificate, its private key and the key's passphrase. */
export function identitySteps(placeholder: string, l10n: Localizer): readonly ClusterStep[] {
  const hasCertificate = (draft: ClusterDraft): boolean => hasTls(draft) && hasPem(draft, 'cert');
  const hasKey = (draft: ClusterDraft): boolean => hasCertificate(draft) && hasPem(draft, 'key');
  const passphrase = l10n.t('Private key passphrase. Leave it empty if there is none.');
  const none = l10n.t('None');
  return [
    pemStep('cert', { placeholder, none }, hasTls, l10n),
    pemStep(
      'key',
      { placeholder: l10n.t('Private key of the client certificate'), none },
      hasCertificate,
      l10n,
    ),
    secretStep('passphrase', { prompt: passphrase, none: l10n.t('No passphrase') }, hasKey, l10n),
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

function pemStep(
  pem: PemField,
  { placeholder, none }: { readonly placeholder: string; readonly none: string },
  isNeeded: (draft: ClusterDraft) => boolean,
  l10n: Localizer,
): ClusterStep {
  const run = async (draft: ClusterDraft, position: StepHeader): Promise<ClusterStepResult> => {
    const file = draft.saved[`${pem}File`];
    const existingLabel = file ?? (hasInlinePem(draft, pem) ? l10n.t('Use the imported one') : undefined);
    const choices = [
      { label: none, value: 'none' },
      { label: l10n.t('Select PEM file…'), value: 'choose' },
      ...(existingLabel === undefined ? [] : [{ label: existingLabel, value: 'keep' }]),
    ];
    const result = await promptChoice(
      placeholder,
      choices,
      existingLabel === undefined ? 'none' : 'keep',
      position,
    );
    if (result.kind !== 'next') return result;
    if (result.value === 'keep') return { kind: 'next', value: {} };
    const selectedFile = result.value === 'choose' ? await pickPemFile(l10n) : undefined;
    if (result.value === 'choose' && selectedFile === undefined) return await run(draft, position);
    return { kind: 'next', value: withPemFile(draft, pem, selectedFile) };
  };
  return { isNeeded, run };
}

/** Replaces the current file or PEM text with `file`, or removes it if `file` is undefined. */
function withPemFile(
  { saved, secrets }: ClusterDraft,
  pem: PemField,
  file: string | undefined,
): Partial<ClusterDraft> {
  const { [`${pem}File` as const]: _, ...rest } = saved;
  const withFile = { ...rest, ...(file === undefined ? {} : { [`${pem}File`]: file }) };
  if (pem === 'key') return { saved: withFile, secrets: { ...secrets, key: null } };
  const { [pem]: __, ...withoutText } = withFile;
  return { saved: withoutText };
}

async function pickPemFile(l10n: Localizer): Promise<string | undefined> {
  const [file] =
    (await vscode.window.showOpenDialog({
      title: l10n.t('Select PEM File'),
      defaultUri: vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file(homedir()),
      filters: { PEM: ['pem', 'crt', 'cer', 'key'] },
    })) ?? [];
  return file?.fsPath;
}
