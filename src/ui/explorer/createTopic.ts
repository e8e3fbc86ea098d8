/**
 * Create Topic as native steps: name, partitions, replication factor, configs. Each can be gone back from;
 * nothing is created before the last one. It only asks: the caller creates.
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
  type StepPosition,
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
  /** What stands in the field at first. */
  readonly name: string;
  /** Why the cluster would not create the topic. */
  refusal(topic: NewTopic): Promise<string | undefined>;
}

const mostPartitions = 1_000;

/** undefined = the user changed their mind. */
export async function askForTopic(options: CreateTopicOptions): Promise<NewTopic | undefined> {
  const { brokers, defaults, name, l10n } = options;
  const { partitions } = defaults;
  const replicationFactor = Math.min(defaults.replicationFactor, brokers);
  const steps = [nameStep(options), partitionsStep(l10n), replicasStep(brokers, l10n), configsStep(options)];
  return await runWizard<NewTopic>(l10n.t('Create Topic'), steps, { name, partitions, replicationFactor });
}

function nameStep(options: CreateTopicOptions): WizardStep<NewTopic> {
  return {
    run: async ({ name }, place) =>
      mapStepResult(await askName(name, options, place), (chosen) => ({ name: chosen })),
  };
}

function partitionsStep(l10n: FormattingLocalizer): WizardStep<NewTopic> {
  const prompt = l10n.t(
    'Number of partitions. This is the maximum number of consumers per group that can read at the same time.',
  );
  return {
    run: async ({ partitions: value }, place) =>
      mapStepResult(await askNumber({ prompt, value, most: mostPartitions }, l10n, place), (partitions) => ({
        partitions,
      })),
  };
}

function replicasStep(brokers: number, l10n: FormattingLocalizer): WizardStep<NewTopic> {
  const prompt = l10n.t(
    'Replication factor: copies of each partition, each on its own broker (brokers: {0})',
    brokers,
  );
  return {
    run: async ({ replicationFactor: value }, place) =>
      mapStepResult(await askNumber({ prompt, value, most: brokers }, l10n, place), (replicationFactor) => ({
        replicationFactor,
      })),
  };
}

/**
 * The cluster knows best which configs there are and what they take: what it refuses stays in the field, with
 * its reason.
 */
function configsStep({ l10n, refusal }: CreateTopicOptions): WizardStep<NewTopic> {
  return {
    run: async (topic, place) => {
      const answer = await promptText(
        {
          prompt: l10n.t('Topic configs to change. Leave it empty to use the defaults.'),
          placeholder: 'cleanup.policy=compact, retention.ms=3600000',
          value: formatConfigs(topic.configs ?? {}),
          problem: (text) =>
            parseConfigs(text) === undefined
              ? l10n.t('Enter configs as name=value, separated by commas.')
              : undefined,
          refusal: (text) => refusal({ ...topic, configs: parseConfigs(text) ?? {} }),
        },
        place,
      );
      return mapStepResult(answer, (text) => ({ configs: parseConfigs(text) ?? {} }));
    },
  };
}

type ChoiceItem = vscode.QuickPickItem & { readonly choice: NameChoice };

/**
 * A name with a part that only the person knows is completed in a field of its own, where that part is
 * selected.
 */
async function askName(
  start: string,
  options: CreateTopicOptions,
  place: StepPosition,
): Promise<StepResult<string>> {
  const chosen: StepResult<string> =
    findPlaceholder(start) === undefined
      ? await pickName(start, options, place)
      : { kind: 'next', value: start };
  if (chosen.kind !== 'next' || findPlaceholder(chosen.value) === undefined) return chosen;
  return await completeName(chosen.value, place, (name) => {
    const choice = nameChoices(name, options.rules, options.l10n).find((one) => one.name === name);
    return choice?.action === 'refuse' ? (choice.detail ?? choice.description) : undefined;
  });
}

function pickName(
  start: string,
  { rules, l10n }: CreateTopicOptions,
  place: StepPosition,
): Promise<StepResult<string>> {
  const picker = vscode.window.createQuickPick<ChoiceItem>();
  configureInput(picker, place);
  picker.placeholder = l10n.t('Topic name, for example ecommerce.order.event.created.v1');
  const offer = (typed: string): void => {
    picker.items = nameChoices(typed, rules, l10n).map(toItem);
  };
  picker.value = start;
  offer(start);
  return showInput(picker, (resolve) => {
    picker.onDidChangeValue(offer);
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

async function askNumber(
  { prompt, value, most }: { readonly prompt: string; readonly value: number; readonly most: number },
  l10n: FormattingLocalizer,
  place: StepPosition,
): Promise<StepResult<number>> {
  const problem = (text: string): string | undefined =>
    /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= most
      ? undefined
      : l10n.t('Enter a whole number from 1 to {0}.', most);
  return mapStepResult(await promptText({ prompt, value: String(value), problem }, place), Number);
}
