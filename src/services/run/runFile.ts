/**
 * Runs the blocks and steps of a file in order, for the command line and the Test Explorer. It continues
 * after a failed expectation, and skips the remaining actions after an error.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { errorMessage } from '../../base/errors.ts';
import type { PartitionOffset } from '../../client/model.ts';
import { findBlockProblems } from '../../formats/kafkaFile/findProblems.ts';
import { readStep } from '../../formats/kafkaFile/steps.ts';
import type {
  ConsumerBlock,
  KafkaFile,
  KafkaFileProblem,
  ProducerBlock,
} from '../../formats/kafkaFile/syntax.ts';
import {
  createBlockScope,
  maskSecrets,
  type VariableScope,
} from '../../formats/kafkaFile/variables/scope.ts';
import { listActions, type RunAction } from './actions.ts';
import { describeMisspeltTopic } from './describeMisspeltTopic.ts';
import { captureStartOffsets, checkExpectation } from './expectations/checkExpectation.ts';
import { explainFailure } from './explainFailure.ts';
import { RunFaults } from './faults.ts';
import { type ActionOutcome, type ActionResult, maxReportedMessages, messageLines } from './outcome.ts';
import { prepareProducer, publishPrepared } from './publishBlock.ts';
import { findRunBlockers, findUndefinedVariables } from './runBlockers.ts';
import type { RunContext } from './runContext.ts';

export interface RunOptions {
  /** The run ends after the action on this line. */
  readonly lastLine?: number | undefined;
  /** Hooks around each action. The run awaits both. */
  before?(action: RunAction): Promise<void> | void;
  after?(result: ActionResult): Promise<void> | void;
}

interface RunState {
  readonly file: KafkaFile;
  readonly context: RunContext;
  readonly faults: RunFaults | undefined;
  /**
   * The end offsets of the topics, fetched before the first action. By default, expectations start reading
   * there.
   */
  startOffsets?: readonly PartitionOffset[];
  /** The topics that are known to exist. */
  readonly topicNames: Set<string>;
  hasListedTopics?: boolean;
  /** The undefined names that are published as text. */
  readonly textVariables: readonly KafkaFileProblem[];
}

const maxTextLength = 4_000;

/**
 * Returns a result for each action, or for each problem that prevented the run. Secrets are masked in the
 * results and in the warnings.
 */
export async function runFile(
  file: KafkaFile,
  context: RunContext,
  options: RunOptions = {},
): Promise<readonly ActionResult[]> {
  const { lastLine = Number.POSITIVE_INFINITY } = options;
  const { l10n, signal, brokers, service } = context;
  const results: ActionResult[] = [];
  const report = async (result: ActionResult): Promise<void> => {
    const sanitized = sanitizeResult(result, context);
    results.push(sanitized);
    await options.after?.(sanitized);
  };
  const actions = listActions(file);
  for (const { line, text } of findRunBlockers(file, actions, context))
    await report(notRunResult(l10n.t('Line {0}', line + 1), text, line));
  if (results.length > 0) return results;
  const run: RunState = {
    file,
    context: withSanitizedWarnings(context),
    topicNames: new Set(),
    textVariables: findUndefinedVariables(file, context.variables),
    faults: brokers && new RunFaults(brokers, service),
  };
  let hasErrored = false;
  try {
    for (const action of actions.filter(({ line }) => line <= lastLine)) {
      const { kind, title, line } = action;
      if (!hasErrored && !signal.aborted) await options.before?.(action);
      const startMs = performance.now();
      const outcome: ActionOutcome = hasErrored
        ? createOutcome('skipped', l10n.t('Not run because of an earlier error.'))
        : await tryAction(action, run);
      hasErrored ||= outcome.state === 'errored';
      await report({
        ...outcome,
        kind,
        title,
        line,
        ms: outcome.state === 'skipped' ? 0 : performance.now() - startMs,
      });
    }
  } finally {
    await run.faults?.undo();
  }
  return results;
}

export function notRunResult(title: string, text: string, line = 0): ActionResult {
  return { ...createOutcome('errored', text), kind: 'problem', title, line, ms: 0 };
}

async function tryAction(action: RunAction, run: RunState): Promise<ActionOutcome> {
  const { signal, l10n } = run.context;
  const outcome = await performAction(action, run).catch((error: unknown) =>
    createOutcome('errored', errorMessage(error)),
  );
  return outcome.state === 'errored' && signal.aborted
    ? createOutcome('skipped', l10n.t('The run was cancelled.'))
    : outcome;
}

async function performAction(action: RunAction, run: RunState): Promise<ActionOutcome> {
  const { file, context } = run;
  const { signal, l10n, variables } = context;
  signal.throwIfAborted();
  run.startOffsets ??= await captureStartOffsets(file, context);
  if (action.kind === 'step') {
    const step = readStep(action.pragma.value.text);
    if ('problem' in step)
      return createOutcome('errored', l10n.t(step.problem.template, ...step.problem.values));
    await (step.value.verb === 'wait'
      ? sleep(step.value.ms, undefined, { signal })
      : run.faults?.apply(step.value, signal));
    return createOutcome('passed', '');
  }
  if (action.kind === 'consumer') return createOutcome('skipped', l10n.t('The block has no expectation.'));
  const { block, start, end } = action.positionedBlock;
  const scope = createBlockScope(file, action.positionedBlock, variables);
  const outcome =
    block.kind === 'producer' ? await produce(block, scope, run) : await consume(block, scope, run);
  const warnings = findBlockProblems(block, variables.functions)
    .filter(({ severity }) => severity === 'warning')
    .concat(run.textVariables.filter((problem) => start <= problem.start && problem.start < end))
    .map(({ template, values }) => l10n.t(template, ...values))
    .concat(outcome.warnings ?? []);
  return { ...outcome, warnings: [...new Set(warnings)].map((warning) => l10n.t('Warning: {0}', warning)) };
}

async function consume(
  block: ConsumerBlock,
  scope: VariableScope,
  { file, context, startOffsets = [] }: RunState,
): Promise<ActionOutcome> {
  const outcome = await checkExpectation(block, scope, startOffsets, context);
  return await explainFailure(outcome, file, context);
}

async function produce(block: ProducerBlock, scope: VariableScope, run: RunState): Promise<ActionOutcome> {
  const { l10n, signal } = run.context;
  const prepared = await prepareProducer(block, scope, run.context);
  if ('failure' in prepared) return createOutcome('errored', prepared.failure.message);
  const topic = prepared.plan.topic.text;
  // Publishing reports a cluster that does not respond.
  if (!run.topicNames.has(topic)) await loadTopicNames(topic, run).catch(() => {});
  const isMissing = !run.topicNames.has(topic);
  if (isMissing && (await run.context.approveSideEffect?.({ kind: 'createTopic', topic })) === false)
    return createOutcome('errored', l10n.t('The run was cancelled.'));
  const { sent, messages, failure, warnings } = await publishPrepared(prepared, { signal });
  const warning = sent.count > 0 ? describeMisspeltTopic(topic, [...run.topicNames], l10n) : undefined;
  if (sent.count > 0) run.topicNames.add(topic);
  const countSummary =
    sent.count > 0 ? l10n.t('Messages published to {0}: {1}.', topic, sent.count) : undefined;
  const reported = warning === undefined ? [] : [warning];
  const { onWarning = (text: string) => reported.push(text) } = run.context;
  for (const text of warnings) onWarning(text);
  return {
    state: failure === undefined ? 'passed' : 'errored',
    text: [failure?.message, countSummary].filter((line) => line !== undefined).join('\n'),
    warnings: reported,
    messages: messages.slice(-maxReportedMessages).map((message) => messageLines(message, l10n)),
  };
}

/** Requests all topics only for the first missing one, to suggest a name. */
async function loadTopicNames(topic: string, run: RunState): Promise<void> {
  const { service } = run.context;
  const named = await service.metadata([topic]);
  const needsAll = !run.hasListedTopics && !named.topics.some(({ name }) => name === topic);
  run.hasListedTopics ||= needsAll;
  for (const { name } of (needsAll ? await service.metadata() : named).topics) run.topicNames.add(name);
}

function createOutcome(state: ActionOutcome['state'], text: string): ActionOutcome {
  return { state, text, messages: [] };
}

function sanitizeText(original: string, { variables }: RunContext): string {
  const text = maskSecrets(original, variables);
  return text.length > maxTextLength ? `${text.slice(0, maxTextLength)}…` : text;
}

function withSanitizedWarnings(context: RunContext): RunContext {
  const { onWarning } = context;
  if (onWarning === undefined) return context;
  return { ...context, onWarning: (text) => onWarning(sanitizeText(text, context)) };
}

function sanitizeResult(result: ActionResult, context: RunContext): ActionResult {
  const sanitize = (text: string): string => sanitizeText(text, context);
  return {
    ...result,
    text: sanitize(result.text),
    warnings: result.warnings?.map(sanitize) ?? [],
    messages: result.messages.map((lines) => lines.map(sanitize)),
  };
}
