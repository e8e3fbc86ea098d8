/** Shared building blocks for the steps of the cluster wizards. */
import type { Localizer } from '../../base/localizer.ts';
import type { ClusterDraft } from '../../services/savedClusters/clusterDraft.ts';
import type { SavedCluster, SecretField } from '../../services/savedClusters/savedCluster.ts';
import {
  chooseSecretPrompt,
  normalizeSecret,
  withSecret,
} from '../../services/savedClusters/secretPrompt.ts';
import {
  promptChoice,
  promptPassword,
  promptText,
  type StepHeader,
  type StepResult,
  type WizardStep,
} from '../common/wizard.ts';

export interface ClusterStep extends WizardStep<ClusterDraft> {
  /** Set if the step prompts for a secret. */
  readonly secret?: SecretField;
}

export type ClusterStepResult = StepResult<Partial<ClusterDraft>>;
type ClusterChanges = { readonly [Field in keyof SavedCluster]?: SavedCluster[Field] | undefined };

/** Applies a step's result to the draft. A field that is set to `undefined` is not saved. */
export function applyToDraft<Value>(
  { saved }: ClusterDraft,
  result: StepResult<Value>,
  toChanges: (value: Value) => ClusterChanges,
): ClusterStepResult {
  if (result.kind !== 'next') return result;
  return { kind: 'next', value: { saved: { ...saved, ...toChanges(result.value) } as SavedCluster } };
}

interface TextStepOptions {
  readonly prompt: string;
  isNeeded(draft: ClusterDraft): boolean;
  validate?(text: string): string | undefined;
}

/** A text step for an optional field. Empty input removes the field. */
export function optionalStep(
  field: 'tokenEndpoint' | 'clientId' | 'scope',
  { prompt, isNeeded, validate }: TextStepOptions,
): ClusterStep {
  return {
    isNeeded,
    run: async (draft, position) => {
      const value = draft.saved[field] ?? '';
      const result = await promptText(
        { prompt, value, ...(validate === undefined ? {} : { validate }) },
        position,
      );
      return applyToDraft(draft, result, (text) => ({ [field]: text === '' ? undefined : text }));
    },
  };
}

interface SecretLabels {
  readonly prompt: string;
  /** The label of the "no secret" option. If omitted, the secret is required. */
  readonly none?: string;
}

/** Prompts for a secret. The user can keep a stored secret, which is never displayed. */
export function secretStep(
  field: SecretField,
  labels: SecretLabels,
  isNeeded: (draft: ClusterDraft) => boolean,
  l10n: Localizer,
): ClusterStep {
  const isRequired = labels.none === undefined;
  const run = async (draft: ClusterDraft, position: StepHeader): Promise<ClusterStepResult> => {
    const secretPrompt = chooseSecretPrompt(draft.secrets, field, draft.stored.has(field), isRequired);
    if (secretPrompt.kind === 'choice') {
      const choice = await promptForStoredSecret(labels, position, l10n);
      if (choice.kind !== 'next') return choice;
      const { [field]: _, ...otherSecrets } = draft.secrets;
      if (choice.value === 'keep') return { kind: 'next', value: { secrets: otherSecrets } };
      if (choice.value === 'forget')
        return { kind: 'next', value: { secrets: { ...otherSecrets, [field]: null } } };
    }
    const { value, mayBeEmpty } =
      secretPrompt.kind === 'text' ? secretPrompt : { value: '', mayBeEmpty: false };
    const requiredMessage = l10n.t('Required to log in.');
    const validate = (text: string) =>
      normalizeSecret(field, text) === '' && !mayBeEmpty ? requiredMessage : undefined;
    const result = await promptPassword({ prompt: labels.prompt, value, validate }, position);
    if (result.kind === 'back' && secretPrompt.kind === 'choice') return await run(draft, position);
    if (result.kind !== 'next') return result;
    const secrets = withSecret(draft.secrets, field, normalizeSecret(field, result.value));
    return { kind: 'next', value: { secrets } };
  };
  return { secret: field, isNeeded, run };
}

function promptForStoredSecret(
  { prompt, none }: SecretLabels,
  position: StepHeader,
  l10n: Localizer,
): Promise<StepResult<'keep' | 'change' | 'forget'>> {
  const choices = [
    { label: l10n.t('Keep the saved value'), value: 'keep' },
    { label: l10n.t('Enter a new value…'), value: 'change' },
    ...(none === undefined ? [] : [{ label: none, value: 'forget' } as const]),
  ] as const;
  return promptChoice<'keep' | 'change' | 'forget'>(prompt, choices, 'keep', position);
}
