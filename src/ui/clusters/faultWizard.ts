/**
 * The Inject Fault wizard. It prompts for the request type, the effect and the number of requests. The caller
 * injects the fault.
 */
import { isDeepStrictEqual } from 'node:util';
import * as vscode from 'vscode';
import { defaultSlowDelayMs, validateDelayInput } from '../../clusters/embedded/delay.ts';
import { apiChoices, delayPlaceholder, effectChoices } from '../../clusters/embedded/faultChoices.ts';
import type { Fault, FaultableApi, FaultEffect } from '../../server/control.ts';
import { mapStepResult, promptChoice, promptText, runWizard, type WizardStep } from '../common/wizard.ts';

interface FaultDraft {
  readonly api?: FaultableApi;
  readonly effect?: FaultEffect;
  /** The number of requests to affect. 0 means all requests until the fault is cleared. */
  readonly times?: number;
}

const timesChoices = [1, 3, 10, 0];

/** Returns undefined if the user cancels. */
export async function promptForFault(nodeId: number): Promise<Fault | undefined> {
  const draft = await runWizard<FaultDraft>(
    vscode.l10n.t('Inject Fault into Broker {0}', nodeId),
    [apiStep, effectStep, delayStep, timesStep],
    {},
  );
  if (draft?.api === undefined || draft.effect === undefined) return undefined;
  const { api, effect, times = 0 } = draft;
  return { api, effect, ...(times === 0 ? {} : { times }) };
}

const apiStep: WizardStep<FaultDraft> = {
  run: async (draft, position) => {
    const items = apiChoices(vscode.l10n).map(({ api, description }) => ({
      label: api,
      description,
      value: api,
    }));
    const placeholder = vscode.l10n.t('Select the client requests that fail on this broker');
    return mapStepResult(await promptChoice(placeholder, items, draft.api ?? 'Produce', position), (api) => ({
      api,
    }));
  },
};

const effectStep: WizardStep<FaultDraft> = {
  run: async ({ api = 'Produce', effect: previous }, position) => {
    const items = effectChoices(api, vscode.l10n).map(({ effect, label, description }) => ({
      label,
      description,
      value: effect,
    }));
    const placeholder = vscode.l10n.t('Select what happens to {0} requests', api);
    const current = items.find(({ value }) => isDeepStrictEqual(value, previous)) ?? items[0];
    const result = await promptChoice<FaultEffect>(
      placeholder,
      items,
      current?.value ?? delayPlaceholder,
      position,
    );
    return mapStepResult(result, (effect) => ({ effect }));
  },
};

const delayStep: WizardStep<FaultDraft> = {
  isNeeded: ({ effect }) => effect?.kind === 'delay',
  run: async ({ effect }, position) => {
    const previousDelayMs = effect?.kind === 'delay' ? effect.delayMs : delayPlaceholder.delayMs;
    const options = {
      prompt: vscode.l10n.t('Delay in milliseconds'),
      value: String(previousDelayMs === delayPlaceholder.delayMs ? defaultSlowDelayMs : previousDelayMs),
      validate: (text: string) => validateDelayInput(text, vscode.l10n),
    };
    return mapStepResult(await promptText(options, position), (text) => ({
      effect: { kind: 'delay', delayMs: Number(text) } as const,
    }));
  },
};

const timesStep: WizardStep<FaultDraft> = {
  run: async ({ times: previous = 1 }, position) => {
    const items = timesChoices.map((value) => ({ label: timesLabel(value), value }));
    const result = await promptChoice(
      vscode.l10n.t('Number of requests to affect'),
      items,
      previous,
      position,
    );
    return mapStepResult(result, (times) => ({ times }));
  },
};

function timesLabel(times: number): string {
  if (times === 0) return vscode.l10n.t('All requests, until you clear the fault');
  return times === 1 ? vscode.l10n.t('Once') : vscode.l10n.t('{0} times', times);
}
