/**
 * The Inject Fault wizard. It prompts for the request type, the effect, the scope and the number of requests.
 * The caller injects the fault.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Localizer } from '../../../base/localizer.ts';
import type { Fault, FaultableApi, FaultEffect, NodeRequest } from '../../../cluster/server/control.ts';
import { apisByScope, type FaultScope } from '../../../formats/faults/fault.ts';
import { maxNameLength } from '../../../formats/faults/faultValidation.ts';
import { validateTopicName } from '../../../formats/naming/validity.ts';
import { defaultSlowDelayMs, validateDelayInput } from '../../../services/clusters/embedded/delay.ts';
import {
  apiChoices,
  delayPlaceholder,
  effectChoices,
} from '../../../services/clusters/embedded/faultChoices.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { mapStepResult, promptChoice, promptText, runWizard, type WizardStep } from '../host/wizard.ts';

type Frequency = Pick<Fault, 'times' | 'percent'>;

interface FaultDraft {
  readonly api?: FaultableApi;
  readonly effect?: FaultEffect;
  /** `broker` selects all requests to the broker. The other scopes apply to all brokers. */
  readonly scope?: keyof FaultScope | 'broker';
  /** The name of the topic or group, or the client ID. */
  readonly name?: string;
  readonly frequency?: Frequency;
}

const frequencies: readonly Frequency[] = [
  { times: 1 },
  { times: 3 },
  { times: 10 },
  {},
  { percent: 10 },
  { percent: 30 },
  { percent: 50 },
];

/** Returns the request that injects the fault, or undefined if the user cancels. */
export async function promptForFault(host: HostDialogs, nodeId: number): Promise<NodeRequest | undefined> {
  const steps = [apiStep, effectStep, delayStep, scopeStep, nameStep, frequencyStep];
  const draft = await runWizard<FaultDraft>(
    host.l10n.t('Inject Fault into Broker {0}', nodeId),
    steps.map((createStep) => createStep(host)),
    {},
  );
  if (draft?.api === undefined || draft.effect === undefined) return undefined;
  const { api, effect, scope = 'broker', name, frequency } = draft;
  const fault = { api, effect, ...frequency };
  // A topic, a group or a client uses several brokers, and the user cannot know which one gets a request.
  return scope === 'broker'
    ? { type: 'injectFault', nodeId, fault }
    : { type: 'injectFaultIntoAll', fault: { ...fault, [scope]: name } };
}

function apiStep(host: HostDialogs): WizardStep<FaultDraft> {
  const { l10n } = host;
  return {
    run: async (draft, position) => {
      const items = apiChoices(l10n).map(({ api, description }) => ({
        label: api,
        description,
        value: api,
      }));
      const placeholder = l10n.t('Select the client requests that fail');
      return mapStepResult(
        await promptChoice(host, placeholder, items, draft.api ?? 'Produce', position),
        (api) => ({
          api,
        }),
      );
    },
  };
}

function effectStep(host: HostDialogs): WizardStep<FaultDraft> {
  const { l10n } = host;
  return {
    run: async ({ api = 'Produce', effect: previous }, position) => {
      const items = effectChoices(api, l10n).map(({ effect, label, description }) => ({
        label,
        description,
        value: effect,
      }));
      const placeholder = l10n.t('Select what happens to {0} requests', api);
      const current = items.find(({ value }) => isDeepStrictEqual(value, previous)) ?? items[0];
      const result = await promptChoice<FaultEffect>(
        host,
        placeholder,
        items,
        current?.value ?? delayPlaceholder,
        position,
      );
      return mapStepResult(result, (effect) => ({ effect }));
    },
  };
}

function delayStep(host: HostDialogs): WizardStep<FaultDraft> {
  const { l10n } = host;
  return {
    isNeeded: ({ effect }) => effect?.kind === 'delay',
    run: async ({ effect }, position) => {
      const previousDelayMs = effect?.kind === 'delay' ? effect.delayMs : delayPlaceholder.delayMs;
      const options = {
        prompt: l10n.t('Delay in milliseconds'),
        value: String(previousDelayMs === delayPlaceholder.delayMs ? defaultSlowDelayMs : previousDelayMs),
        validate: (text: string) => validateDelayInput(text, l10n),
      };
      return mapStepResult(await promptText(host, options, position), (text) => ({
        effect: { kind: 'delay', delayMs: Number(text) } as const,
      }));
    },
  };
}

function scopeStep(host: HostDialogs): WizardStep<FaultDraft> {
  const { l10n } = host;
  return {
    run: async ({ api = 'Produce', scope: previous = 'broker' }, position) => {
      const description = l10n.t('on all brokers');
      const scopes = [
        { label: l10n.t('Requests for one topic…'), description, value: 'topic' },
        { label: l10n.t('Requests of one group…'), description, value: 'group' },
        { label: l10n.t('Requests of one client ID…'), description, value: 'clientId' },
      ] as const;
      const items = [
        { label: l10n.t('All requests to this broker'), value: 'broker' } as const,
        ...scopes.filter(({ value }) => apisByScope[value].includes(api)),
      ];
      const placeholder = l10n.t('Select which {0} requests are affected', api);
      const result = await promptChoice<keyof FaultScope | 'broker'>(
        host,
        placeholder,
        items,
        previous,
        position,
      );
      return mapStepResult(result, (scope) => ({ scope }));
    },
  };
}

function nameStep(host: HostDialogs): WizardStep<FaultDraft> {
  const { l10n } = host;
  return {
    isNeeded: ({ scope = 'broker' }) => scope !== 'broker',
    run: async ({ scope, name = '' }, position) => {
      const groupOrClient = scope === 'group' ? l10n.t('Group ID') : l10n.t('Client ID');
      const options = {
        prompt: scope === 'topic' ? l10n.t('Topic name') : groupOrClient,
        value: name,
        validate: (text: string) => {
          if (text === '' || text.length > maxNameLength)
            return l10n.t('Enter 1 to {0} characters.', maxNameLength);
          // A fault for an invalid topic name would never apply.
          const reason = scope === 'topic' ? validateTopicName(text)?.reason : undefined;
          return reason && l10n.t(reason.template, ...reason.values);
        },
      };
      return mapStepResult(await promptText(host, options, position), (text) => ({ name: text.trim() }));
    },
  };
}

function frequencyStep(host: HostDialogs): WizardStep<FaultDraft> {
  const { l10n } = host;
  return {
    run: async ({ frequency: previous = frequencies[0] ?? {} }, position) => {
      const items = frequencies.map((value) => ({ label: frequencyLabel(value, l10n), value }));
      const result = await promptChoice(
        host,
        l10n.t('Number of requests to affect'),
        items,
        previous,
        position,
      );
      return mapStepResult(result, (frequency) => ({ frequency }));
    },
  };
}

function frequencyLabel({ times, percent }: Frequency, l10n: Localizer): string {
  if (percent !== undefined) return l10n.t('{0}% of the requests, until you clear the fault', percent);
  if (times === undefined) return l10n.t('All requests, until you clear the fault');
  return times === 1 ? l10n.t('Once') : l10n.t('{0} times', times);
}
