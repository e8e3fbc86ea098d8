/**
 * The Create Topic wizard. It prompts for the name, partitions, replication factor and configs. The caller
 * creates the topic.
 */
import * as vscode from 'vscode';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { formatConfigs, parseConfigs } from '../../client/admin/configText.ts';
import type { NewTopic } from '../../client/model.ts';
import { findPlaceholder } from '../../naming/validity.ts';
import { type NameChoice, type NameRules, nameChoices } from '../../sidebar/nameChoices.ts';
import {
  configureInput,
  mapStepResult,
  promptText,
  runWizard,
  type StepHeader,
  type StepResult,
  showInput,
  type WizardStep,
} from '../common/wizard.ts';
import { completeName } from '../naming/completeName.ts';

export interface CreateTopicOptions {
  readonly rules: NameRules;
  readonly brokers: number;
  readonly defaults: Pick<NewTopic, 'partitions' | 'replicationFactor'>;
  readonly l10n: FormattingLocalizer;
  /** The initial value of the name field. */
  readonly name: string;
  /** Returns the cluster's error message if it would reject the topic. */
  validateOnCluster(topic: NewTopic): Promise<string | undefined>;
}

const maxPartitions = 1_000;

/** Returns undefined if the user cancels. */
export async function promptForTopic(options: CreateTopicOptions): Promise<NewTopic | undefined> {
  const { brokers, defaults, name, l10n } = options;
  const { partitions } = defaults;
  const replicationFactor = Math.min(defaults.replicationFactor, brokers);
  const steps = [nameStep(options), partitionsStep(l10n), replicasStep(brokers, l10n), configsStep(options)];
  return await runWizard<NewTopic>(l10n.t('Create Topic'), steps, { name, partitions, replicationFactor });
}

function nameStep(options: CreateTopicOptions): WizardStep<NewTopic> {
  return {
    run: async ({ name }, position) =>
      mapStepResult(await promptForName(name, options, position), (newName) => ({ name: newName })),
  };
}

function partitionsStep(l10n: FormattingLocalizer): WizardStep<NewTopic> {
  const prompt = l10n.t(
    'Number of partitions. This is the maximum number of consumers per group that can read at the same time.',
  );
  return {
    run: async ({ partitions: value }, position) =>
      mapStepResult(
        await promptNumber({ prompt, value, max: maxPartitions }, l10n, position),
        (partitions) => ({
          partitions,
        }),
      ),
  };
}

function replicasStep(brokers: number, l10n: FormattingLocalizer): WizardStep<NewTopic> {
  const prompt = l10n.t(
    'Replication factor: copies of each partition, each on its own broker (brokers: {0})',
    brokers,
  );
  return {
    run: async ({ replicationFactor: value }, position) =>
      mapStepResult(
        await promptNumber({ prompt, value, max: brokers }, l10n, position),
        (replicationFactor) => ({
          replicationFactor,
        }),
      ),
  };
}

/** The cluster validates the configs. If it rejects them, the input stays open and shows the error. */
function configsStep({ l10n, validateOnCluster }: CreateTopicOptions): WizardStep<NewTopic> {
  return {
    run: async (topic, position) => {
      const result = await promptText(
        {
          prompt: l10n.t('Topic configs to change. Leave it empty to use the defaults.'),
          placeholder: 'cleanup.policy=compact, retention.ms=3600000',
          value: formatConfigs(topic.configs ?? {}),
          validate: (text) =>
            parseConfigs(text) === undefined
              ? l10n.t('Enter configs as name=value, separated by commas.')
              : undefined,
          validateAsync: (text) => validateOnCluster({ ...topic, configs: parseConfigs(text) ?? {} }),
        },
        position,
      );
      return mapStepResult(result, (text) => ({ configs: parseConfigs(text) ?? {} }));
    },
  };
}

type ChoiceItem = vscode.QuickPickItem & { readonly choice: NameChoice };

/** If the name contains a placeholder, a second input opens with the placeholder selected. */
async function promptForName(
  initialName: string,
  options: CreateTopicOptions,
  position: StepHeader,
): Promise<StepResult<string>> {
  const result: StepResult<string> =
    findPlaceholder(initialName) === undefined
      ? await pickName(initialName, options, position)
      : { kind: 'next', value: initialName };
  if (result.kind !== 'next' || findPlaceholder(result.value) === undefined) return result;
  return await completeName(result.value, position, (name) => {
    const choice = nameChoices(name, options.rules, options.l10n).find(
      (candidate) => candidate.name === name,
    );
    return choice?.action === 'refuse' ? (choice.detail ?? choice.description) : undefined;
  });
}

function pickName(
  initialName: string,
  { rules, l10n }: CreateTopicOptions,
  position: StepHeader,
): Promise<StepResult<string>> {
  const picker = vscode.window.createQuickPick<ChoiceItem>();
  configureInput(picker, position);
  picker.placeholder = l10n.t('Topic name, for example ecommerce.order.event.created.v1');
  const updateItems = (input: string): void => {
    picker.items = nameChoices(input, rules, l10n).map(toItem);
  };
  picker.value = initialName;
  updateItems(initialName);
  return showInput(picker, (resolve) => {
    picker.onDidChangeValue(updateItems);
    picker.onDidAccept(() => {
      const choice = picker.selectedItems[0]?.choice;
      if (choice !== undefined && choice.action !== 'refuse') resolve({ kind: 'next', value: choice.name });
    });
  });
}

function toItem(choice: NameChoice): ChoiceItem {
  const item = {
    label: `$(${choice.icon}) ${choice.name}`,
    description: choice.description,
    alwaysShow: true,
    choice,
  };
  return choice.detail === undefined ? item : { ...item, detail: choice.detail };
}

async function promptNumber(
  { prompt, value, max }: { readonly prompt: string; readonly value: number; readonly max: number },
  l10n: FormattingLocalizer,
  position: StepHeader,
): Promise<StepResult<number>> {
  const validate = (text: string): string | undefined =>
    /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= max
      ? undefined
      : l10n.t('Enter a whole number from 1 to {0}.', max);
  return mapStepResult(await promptText({ prompt, value: String(value), validate }, position), Number);
}
