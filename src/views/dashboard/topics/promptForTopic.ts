/**
 * The Create Topic wizard. It prompts for the name and the partitions, and on request for the replication
 * factor and configs. The caller creates the topic.
 */

import type { WorkspaceModel } from '../../../analysis/workspace/model/workspaceModel.ts';
import { formatConfigs, parseConfigs } from '../../../client/admin/configText.ts';
import { appendClusterName } from '../../../client/clusterName.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { toKafkaError } from '../../../client/errors.ts';
import type { NewTopic } from '../../../client/model.ts';
import { findPlaceholder } from '../../../formats/naming/validity.ts';
import type { ClusterFile } from '../../../services/project/clusterFile.ts';
import { findDeclaredValues } from '../../../services/project/topicDeclaration.ts';
import { joinLabels } from '../../sidebar/labels.ts';
import { type NameChoice, type NameRules, nameChoices } from '../../sidebar/nameChoices.ts';
import type { HostDialogs, PickItem } from '../host/dashboardHost.ts';
import {
  mapStepResult,
  promptStep,
  promptText,
  runWizard,
  type StepHeader,
  type StepResult,
  type WizardStep,
} from '../host/wizard.ts';
import { completeName } from './completeName.ts';
import { listMissingTopics, type MissingTopics } from './listMissingTopics.ts';

export interface CreateTopicOptions {
  readonly service: Pick<ClusterService, 'profile' | 'metadata' | 'createTopic'>;
  readonly rules: Omit<NameRules, 'existing'>;
  readonly defaults: Pick<NewTopic, 'partitions' | 'replicationFactor'>;
  readonly code: WorkspaceModel;
  /** Returns the project's cluster file, whose declaration of the topic gives the initial values. */
  readonly readClusterFile?: ((topic: string) => Promise<ClusterFile>) | undefined;
  /** The initial value of the name field. If it is empty, the code's missing topics are offered. */
  readonly name: string;
}

interface TopicDraft extends NewTopic {
  readonly hasMoreOptions: boolean;
}

interface NameStepRules extends NameRules {
  readonly missing: MissingTopics;
}

const maxPartitions = 1_000;
const maxOfferedTopics = 50;

/** Returns undefined if the user cancels. */
export async function promptForTopic(
  host: HostDialogs,
  { service, rules, defaults, code, readClusterFile, name }: CreateTopicOptions,
): Promise<NewTopic | undefined> {
  const cluster = await host.loadForPrompt(service.metadata());
  if (cluster === undefined) return undefined;
  const { brokers, topics } = cluster;
  const missing = name === '' ? listMissingTopics(code, cluster, host.l10n) : new Map();
  const { partitions } = defaults;
  const replicationFactor = Math.min(defaults.replicationFactor, brokers.length);
  const steps = [
    nameStep(
      host,
      { ...rules, existing: topics.map((topic) => topic.name), missing },
      { partitions, replicationFactor },
      async (topic) =>
        findDeclaredValues((await readClusterFile?.(topic)) ?? {}, topic, brokers.length, service.profile),
    ),
    partitionsStep(host),
    replicasStep(host, brokers.length),
    configsStep(host, service),
  ];
  const title = appendClusterName(host.l10n.t('Create Topic'), service.profile, host.l10n);
  const draft = await runWizard<TopicDraft>(title, steps, {
    name,
    partitions,
    replicationFactor,
    hasMoreOptions: false,
  });
  if (draft === undefined) return undefined;
  const { hasMoreOptions: _, ...topic } = draft;
  return topic;
}

/** A declared topic starts with its values, which must not carry over to another name. */
function nameStep(
  host: HostDialogs,
  rules: NameStepRules,
  defaults: CreateTopicOptions['defaults'],
  findInFile: (topic: string) => Promise<Partial<NewTopic> | undefined>,
): WizardStep<TopicDraft> {
  /** The name whose declared values the draft has. */
  let declaredName: string | undefined;
  return {
    async run({ name: previous }, position) {
      const result = await promptForName(host, previous, rules, position);
      if (result.kind !== 'next') return result;
      const name = result.value;
      const declared = (await findInFile(name)) ?? rules.missing.get(name);
      const keepsValues = name === declaredName || (declared ?? declaredName) === undefined;
      declaredName = declared && name;
      return {
        kind: 'next',
        value: keepsValues ? { name } : { name, ...defaults, configs: {}, ...declared },
      };
    },
  };
}

function partitionsStep(host: HostDialogs): WizardStep<TopicDraft> {
  const prompt = host.l10n.t(
    'Number of partitions. This is the maximum number of consumers per group that can read at the same time.',
  );
  const listItems = (text: string, configs: string): readonly PickItem<Partial<TopicDraft>>[] => {
    const error = validateNumber(host, text, maxPartitions);
    if (error !== undefined) return [{ label: error, icon: 'error', alwaysShow: true, value: undefined }];
    const partitions = Number(text);
    return [
      {
        label: host.l10n.t('Create Topic'),
        description: joinLabels([host.l10n.t('Partitions: {0}', partitions), configs]),
        detail: prompt,
        alwaysShow: true,
        value: { partitions, hasMoreOptions: false },
      },
      {
        label: host.l10n.t('Set Replication Factor and Configs…'),
        alwaysShow: true,
        value: { partitions, hasMoreOptions: true },
      },
    ];
  };
  return {
    run({ partitions, configs = {} }, position) {
      const itemsForText = (text: string) => listItems(text, formatConfigs(configs));
      return promptStep(position, (header) =>
        host.pick([], { ...header, placeholder: prompt, value: String(partitions), itemsForText }),
      );
    },
  };
}

function replicasStep(host: HostDialogs, brokers: number): WizardStep<TopicDraft> {
  const prompt = host.l10n.t(
    'Replication factor: copies of each partition, each on its own broker (brokers: {0})',
    brokers,
  );
  return {
    isNeeded: ({ hasMoreOptions }) => hasMoreOptions,
    run: async ({ replicationFactor: value }, position) =>
      mapStepResult(
        await promptNumber(host, { prompt, value, max: brokers }, position),
        (replicationFactor) => ({
          replicationFactor,
        }),
      ),
  };
}

/** The cluster validates the configs. If it rejects them, the input stays open and shows the error. */
function configsStep(host: HostDialogs, service: CreateTopicOptions['service']): WizardStep<TopicDraft> {
  const { l10n } = host;
  const validateOnCluster = (topic: NewTopic): Promise<string | undefined> =>
    service.createTopic(topic, { validateOnly: true }).then(
      () => undefined,
      (error: unknown) => toKafkaError(error).message,
    );
  return {
    isNeeded: ({ hasMoreOptions }) => hasMoreOptions,
    run: async (topic, position) => {
      const result = await promptText(
        host,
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

/** If the name contains a placeholder, a second input opens with the placeholder selected. */
async function promptForName(
  host: HostDialogs,
  initialName: string,
  rules: NameStepRules,
  position: StepHeader,
): Promise<StepResult<string>> {
  const result: StepResult<string> =
    findPlaceholder(initialName) === undefined
      ? await pickName(host, initialName, rules, position)
      : { kind: 'next', value: initialName };
  if (result.kind !== 'next' || findPlaceholder(result.value) === undefined) return result;
  return await completeName(host, result.value, position, (name) => {
    const choice = nameChoices(name, rules, host.l10n).find((candidate) => candidate.name === name);
    return choice?.action === 'refuse' ? (choice.detail ?? choice.description) : undefined;
  });
}

function pickName(
  host: HostDialogs,
  value: string,
  rules: NameStepRules,
  position: StepHeader,
): Promise<StepResult<string>> {
  const placeholder = host.l10n.t('Topic name, for example ecommerce.order.event.created.v1');
  const itemsWithoutText = listMissingItems(host, '', rules);
  // The typed name is first, so that Enter does not select a longer name that contains it.
  const itemsForText = (text: string) => {
    const typed = nameChoices(text, rules, host.l10n).map(toItem);
    const others = listMissingItems(host, text, rules);
    return [...typed, ...others.filter(({ label }) => !typed.some((item) => item.label === label))];
  };
  return promptStep(position, (header) =>
    host.pick([], { ...header, placeholder, value, itemsWithoutText, itemsForText }),
  );
}

function listMissingItems(
  { l10n }: HostDialogs,
  text: string,
  rules: NameStepRules,
): readonly PickItem<string>[] {
  const matches = [...rules.missing].filter(([name]) => name.includes(text));
  return matches.slice(0, maxOfferedTopics).flatMap(([name, { configs = {} }]) => {
    const choice = nameChoices(name, rules, l10n).find((candidate) => candidate.name === name);
    if (choice?.action !== 'take') return [];
    const description = joinLabels([l10n.t('only in the code'), formatConfigs(configs)]);
    return { ...toItem(choice), description, alwaysShow: false };
  });
}

function toItem({ action, name, icon, description, detail }: NameChoice): PickItem<string> {
  const value = action === 'refuse' ? undefined : name;
  const item = { label: name, icon, description, alwaysShow: true, value };
  return detail === undefined ? item : { ...item, detail };
}

async function promptNumber(
  host: HostDialogs,
  { prompt, value, max }: { readonly prompt: string; readonly value: number; readonly max: number },
  position: StepHeader,
): Promise<StepResult<number>> {
  const validate = (text: string): string | undefined => validateNumber(host, text, max);
  return mapStepResult(await promptText(host, { prompt, value: String(value), validate }, position), Number);
}

function validateNumber(host: HostDialogs, text: string, max: number): string | undefined {
  return /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= max
    ? undefined
    : host.l10n.t('Enter a whole number from 1 to {0}.', max);
}
