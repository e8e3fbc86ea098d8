/** The questions about TLS: whom to trust, under which name, and who the client is. */
import { homedir } from 'node:os';
import * as vscode from 'vscode';
import type { Localizer } from '../../base/localizer.ts';
import { type ClusterDraft, hasSecret } from '../../connection/clusterDraft.ts';
import { usesTls } from '../../connection/savedCluster.ts';
import { askChoice, askText, type StepPlace } from '../common/steps.ts';
import { type ClusterAnswer, type ClusterStep, changed, secretStep } from './clusterStep.ts';

export function tlsSteps(l10n: Localizer): readonly ClusterStep[] {
  const certificate = l10n.t('Client certificate, if the brokers require one');
  return [authorityStep(l10n), nameStep(hasTls, l10n), ...identitySteps(certificate, l10n)];
}

export function authorityStep(l10n: Localizer): ClusterStep {
  const ask = l10n.t('Certificate authority (CA) to trust');
  return pemStep('ca', { ask, none: l10n.t('CAs trusted by Node.js') }, hasTls, l10n);
}

/** The client's certificate, which is asked for in these words, and its key. */
export function identitySteps(ask: string, l10n: Localizer): readonly ClusterStep[] {
  const hasCertificate = (draft: ClusterDraft): boolean => hasTls(draft) && holds(draft, 'cert');
  const hasKey = (draft: ClusterDraft): boolean => hasCertificate(draft) && holds(draft, 'key');
  const passphrase = l10n.t('Private key passphrase. Leave it empty if there is none.');
  const none = l10n.t('None');
  return [
    pemStep('cert', { ask, none }, hasTls, l10n),
    pemStep('key', { ask: l10n.t('Private key of the client certificate'), none }, hasCertificate, l10n),
    secretStep('passphrase', { prompt: passphrase, none: l10n.t('No passphrase') }, hasKey, l10n),
  ];
}

function hasTls({ saved }: ClusterDraft): boolean {
  return usesTls(saved);
}

/**
 * Brokers behind a tunnel or a proxy have a certificate for another name than the address they are reached
 * by.
 */
function nameStep(isNeeded: (draft: ClusterDraft) => boolean, l10n: Localizer): ClusterStep {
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
  const ask = async (draft: ClusterDraft, place: StepPlace): Promise<ClusterAnswer> => {
    const { serverName, anyName } = draft.saved;
    const now = anyName === true ? 'any' : serverName === undefined ? 'address' : 'other';
    const placeholder = l10n.t('Expected name in the broker certificate');
    const choice = await askChoice<'address' | 'other' | 'any'>(placeholder, choices, now, place);
    if (choice.kind !== 'next' || choice.value !== 'other') {
      const anyNameThen = choice.kind === 'next' && choice.value === 'any' ? true : undefined;
      return changed(draft, choice, () => ({ serverName: undefined, anyName: anyNameThen }));
    }
    const needed = l10n.t('Enter a name.');
    const problem = (text: string) => (text === '' ? needed : undefined);
    const prompt = l10n.t('Name in the certificate, for example kafka.example.com');
    const name = await askText({ prompt, value: serverName ?? '', problem }, place);
    if (name.kind === 'back') return await ask(draft, place);
    return changed(draft, name, (text) => ({ serverName: text, anyName: undefined }));
  };
  return { isNeeded, ask };
}

type Pem = 'ca' | 'cert' | 'key';

function holds(draft: ClusterDraft, pem: Pem): boolean {
  return draft.saved[`${pem}File`] !== undefined || holdsText(draft, pem);
}

/** An import may have brought the text itself. A key is a secret, a certificate is not. */
function holdsText(draft: ClusterDraft, pem: Pem): boolean {
  return pem === 'key' ? hasSecret(draft, 'key') : draft.saved[pem] !== undefined;
}

function pemStep(
  pem: Pem,
  { ask: placeholder, none }: { readonly ask: string; readonly none: string },
  isNeeded: (draft: ClusterDraft) => boolean,
  l10n: Localizer,
): ClusterStep {
  const ask = async (draft: ClusterDraft, place: StepPlace): Promise<ClusterAnswer> => {
    const file = draft.saved[`${pem}File`];
    const kept = file ?? (holdsText(draft, pem) ? l10n.t('Use the imported one') : undefined);
    const choices = [
      { label: none, value: 'none' },
      { label: l10n.t('Select PEM file…'), value: 'choose' },
      ...(kept === undefined ? [] : [{ label: kept, value: 'keep' }]),
    ];
    const answer = await askChoice(placeholder, choices, kept === undefined ? 'none' : 'keep', place);
    if (answer.kind !== 'next') return answer;
    if (answer.value === 'keep') return { kind: 'next', value: {} };
    const chosen = answer.value === 'choose' ? await chooseFile(l10n) : undefined;
    if (answer.value === 'choose' && chosen === undefined) return await ask(draft, place);
    return { kind: 'next', value: replaced(draft, pem, chosen) };
  };
  return { isNeeded, ask };
}

/** A file, or nothing, in place of what there was. */
function replaced(
  { saved, secrets }: ClusterDraft,
  pem: Pem,
  file: string | undefined,
): Partial<ClusterDraft> {
  const { [`${pem}File` as const]: _, ...others } = saved;
  const withFile = { ...others, ...(file === undefined ? {} : { [`${pem}File`]: file }) };
  if (pem === 'key') return { saved: withFile, secrets: { ...secrets, key: null } };
  const { [pem]: __, ...withoutText } = withFile;
  return { saved: withoutText };
}

async function chooseFile(l10n: Localizer): Promise<string | undefined> {
  const [file] =
    (await vscode.window.showOpenDialog({
      title: l10n.t('Select PEM File'),
      defaultUri: vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file(homedir()),
      filters: { PEM: ['pem', 'crt', 'cer', 'key'] },
    })) ?? [];
  return file?.fsPath;
}
