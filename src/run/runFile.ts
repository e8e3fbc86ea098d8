/**
 * Runs the blocks and steps of a file in their order, for the command line and the Test Explorer. It goes on
 * after an expectation that is not met, and skips the rest after an error.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { errorMessage } from '../base/errors.ts';
import type { PartitionOffset } from '../client/model.ts';
import { diagnoseBlock } from '../kafkaFile/diagnose.ts';
import { readStep } from '../kafkaFile/steps.ts';
import type { KafkaFile, ProducerBlock } from '../kafkaFile/syntax.ts';
import { maskSecrets, scopeAt, type VariableScope } from '../kafkaFile/variables/scope.ts';
import { type Action, actionsOf } from './actions.ts';
import { beginningOf, checkBlock } from './expecting/checking.ts';
import { Faults } from './faults.ts';
import { keptMessages, messageLines, type Outcome, type Result } from './outcome.ts';
import { publishBlock } from './producing.ts';
import { refusalsOf } from './refusals.ts';
import type { RunContext } from './runContext.ts';

export interface RunOptions {
  /** The run ends with the action on this line. */
  readonly lastLine?: number | undefined;
  /** The run waits for both. */
  before?(action: Action): Promise<void> | void;
  after?(result: Result): Promise<void> | void;
}

interface Run {
  readonly file: KafkaFile;
  readonly context: RunContext;
  readonly faults: Faults | undefined;
  /** Asked for before the first action. */
  beginning?: readonly PartitionOffset[];
}

const longestText = 4_000;

/** A result for each action, or for each reason why the file was not run. No text of them has a secret. */
export async function runFile(
  file: KafkaFile,
  context: RunContext,
  options: RunOptions = {},
): Promise<readonly Result[]> {
  const { lastLine = Number.POSITIVE_INFINITY } = options;
  const { l10n, signal, brokers, service } = context;
  const results: Result[] = [];
  const report = async (result: Result): Promise<void> => {
    const shown = showable(result, context);
    results.push(shown);
    await options.after?.(shown);
  };
  const actions = actionsOf(file);
  for (const { line, text } of refusalsOf(file, actions, context))
    await report(notRun(l10n.t('Line {0}', line + 1), text, line));
  if (results.length > 0) return results;
  const run: Run = { file, context, faults: brokers && new Faults(brokers, service) };
  let hasErrored = false;
  try {
    for (const action of actions.filter(({ line }) => line <= lastLine)) {
      const { kind, title, line } = action;
      if (!hasErrored && !signal.aborted) await options.before?.(action);
      const started = performance.now();
      const outcome: Outcome = hasErrored
        ? said('skipped', l10n.t('Not run because of an earlier error.'))
        : await attempt(action, run);
      hasErrored ||= outcome.state === 'errored';
      await report({
        ...outcome,
        kind,
        title,
        line,
        ms: outcome.state === 'skipped' ? 0 : performance.now() - started,
      });
    }
  } finally {
    await run.faults?.undo();
  }
  return results;
}

export function notRun(title: string, text: string, line = 0): Result {
  return { ...said('errored', text), kind: 'problem', title, line, ms: 0 };
}

async function attempt(action: Action, run: Run): Promise<Outcome> {
  const { signal, l10n } = run.context;
  const outcome = await perform(action, run).catch((error: unknown) => said('errored', errorMessage(error)));
  return outcome.state === 'errored' && signal.aborted
    ? said('skipped', l10n.t('The run was cancelled.'))
    : outcome;
}

async function perform(action: Action, run: Run): Promise<Outcome> {
  const { file, context } = run;
  const { signal, l10n, variables } = context;
  signal.throwIfAborted();
  run.beginning ??= await beginningOf(file, context);
  if (action.kind === 'step') {
    const step = readStep(action.pragma.value.text);
    if ('problem' in step) return said('errored', l10n.t(step.problem.template, ...step.problem.values));
    await (step.value.verb === 'wait'
      ? sleep(step.value.ms, undefined, { signal })
      : run.faults?.apply(step.value, signal));
    return said('passed', '');
  }
  if (action.kind === 'consumer') return said('skipped', l10n.t('The block has no expectation.'));
  const { block } = action.placed;
  const scope = scopeAt(file, action.placed, variables);
  const outcome =
    block.kind === 'producer'
      ? await produce(block, scope, context)
      : await checkBlock(block, scope, run.beginning, context);
  const warnings = diagnoseBlock(block, variables.functions)
    .filter(({ severity }) => severity === 'warning')
    .map(({ template, values }) => l10n.t('Warning: {0}', l10n.t(template, ...values)));
  return { ...outcome, text: [outcome.text, ...new Set(warnings)].join('\n') };
}

async function produce(block: ProducerBlock, scope: VariableScope, context: RunContext): Promise<Outcome> {
  const { l10n, signal } = context;
  const { sent, messages, failure } = await publishBlock(block, scope, context, { signal });
  const count = sent[0] && l10n.t('Messages published to {0}: {1}.', sent[0].topic, sent.length);
  return {
    state: failure === undefined ? 'passed' : 'errored',
    text: [failure?.message, count].filter((line) => line !== undefined).join('\n'),
    messages: messages.slice(-keptMessages).map((message) => messageLines(message, l10n)),
  };
}

function said(state: Outcome['state'], text: string): Outcome {
  return { state, text, messages: [] };
}

function showable(result: Result, { variables }: RunContext): Result {
  const show = (whole: string): string => {
    const text = maskSecrets(whole, variables);
    return text.length > longestText ? `${text.slice(0, longestText)}…` : text;
  };
  return { ...result, text: show(result.text), messages: result.messages.map((lines) => lines.map(show)) };
}
