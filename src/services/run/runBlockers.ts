/**
 * Finds the problems that prevent a file from running, before anything is sent. A warning also prevents the
 * run if part of the file would otherwise be skipped, or be sent as a part of a message.
 */
import { LineIndex } from '../../base/text/lineIndex.ts';
import { isExpectation } from '../../formats/kafkaFile/expectation.ts';
import { findFileProblems } from '../../formats/kafkaFile/findProblems.ts';
import { readStep } from '../../formats/kafkaFile/steps.ts';
import type { KafkaFile, KafkaFileProblem, ProblemCode } from '../../formats/kafkaFile/syntax.ts';
import { normalizeLookalikes } from '../../formats/kafkaFile/typos.ts';
import { clusterAt } from '../../formats/kafkaFile/variables/definitions.ts';
import { undefinedVariableProblems } from '../../formats/kafkaFile/variables/problems.ts';
import { mayBeText } from '../../formats/kafkaFile/variables/reference.ts';
import type { RunVariables } from '../../formats/kafkaFile/variables/scope.ts';
import type { RunAction } from './actions.ts';
import { expressionProblems } from './expectations/expressions.ts';
import { checkClusterGuard } from './preconditions.ts';
import type { RunContext } from './runContext.ts';

export interface RunBlocker {
  /** The zero-based line number. */
  readonly line: number;
  readonly text: string;
}

const blockingWarnings: readonly ProblemCode[] = [
  'block-keyword',
  'block-not-separated',
  'comment-misplaced',
  'from',
  'header',
  'pragma',
  'pragma-in-value',
  'pragma-unused',
  'property-duplicate',
  'property-misplaced',
  'property-unknown',
];

export function findRunBlockers(
  file: KafkaFile,
  actions: readonly RunAction[],
  context: RunContext,
): readonly RunBlocker[] {
  const { l10n, variables } = context;
  const lines = LineIndex.forEditor(file.text);
  const isForSelectedCluster = actions.every((action) => checkGuard(file, action, context) === undefined);
  const problems = [
    ...findFileProblems(file, variables.functions),
    ...expressionProblems(file),
    // Each cluster has its own variables, so on the wrong cluster a missing variable would hide the cause.
    ...(isForSelectedCluster ? missingVariables(file, variables) : []),
  ]
    .filter(({ severity, code }) => severity === 'error' || blockingWarnings.includes(code))
    .sort((a, b) => a.start - b.start)
    .map(({ start, template, values }) => ({ line: lines.lineAt(start), text: l10n.t(template, ...values) }));
  if (problems.length > 0) return problems;
  const ignoredLines = findIgnoredLines(file, actions);
  if (ignoredLines.length > 0) {
    const text = l10n.t(
      'This line would be ignored. Write "-- @expect" inside a CONSUMER block and "-- @do:" after "###", at the start of a line.',
    );
    return ignoredLines.map((line) => ({ line, text }));
  }
  if (actions.length === 0) return [{ line: 0, text: l10n.t('The file has no PRODUCER or CONSUMER block.') }];
  for (const action of actions) {
    const text = checkCluster(file, action, context);
    if (text !== undefined) return [{ line: action.line, text }];
  }
  return [];
}

/**
 * Reports undefined variables as errors. The editor only warns, because it does not know which values a run
 * will receive.
 */
function missingVariables(file: KafkaFile, variables: RunVariables): readonly KafkaFileProblem[] {
  return findUndefinedVariables(file, variables)
    .filter(({ values: [name = ''] }) => !mayBeText({ name }))
    .map((warning) => ({ ...warning, severity: 'error' }));
}

export function findUndefinedVariables(
  file: KafkaFile,
  variables: RunVariables,
): readonly KafkaFileProblem[] {
  const { overrides, environment, secrets } = variables;
  return undefinedVariableProblems(file, [...overrides.keys(), ...environment.keys(), ...secrets.keys()]);
}

/**
 * Matches lines that look like an expectation or a step. If the `@` is missing, the line only matches if it
 * cannot be an ordinary comment, as in `-- expect-none`.
 */
const expectationOrStep =
  /^([ \t]*)(?:-*[ \t]*@[ \t]*(?:expect|do\b)|--[ \t]*expect(?:-none|-count|:.*[=!]=))/gim;

/** Returns the lines that look like an expectation or a step but have no effect where they are. */
function findIgnoredLines({ text }: KafkaFile, actions: readonly RunAction[]): readonly number[] {
  const effectivePragmaOffsets = new Set(
    actions.flatMap((action) => {
      if (action.kind === 'step') return [action.pragma.start];
      const { start, block } = action.positionedBlock;
      return block.kind === 'producer'
        ? []
        : block.pragmas.filter(isExpectation).map((pragma) => start + pragma.start);
    }),
  );
  const lines = LineIndex.forEditor(text);
  return [...normalizeLookalikes(text).matchAll(expectationOrStep)]
    .filter(({ index, 1: indent = '' }) => !effectivePragmaOffsets.has(index + indent.length))
    .map(({ index }) => lines.lineAt(index));
}

function checkGuard(file: KafkaFile, action: RunAction, { service, l10n }: RunContext): string | undefined {
  const cluster = clusterAt(file, action.kind === 'step' ? undefined : action.positionedBlock);
  return checkClusterGuard(cluster, service.profile, l10n);
}

function checkCluster(file: KafkaFile, action: RunAction, context: RunContext): string | undefined {
  const { brokers, l10n } = context;
  const guardError = checkGuard(file, action, context);
  if (guardError !== undefined || action.kind !== 'step') return guardError;
  const { text } = action.pragma.value;
  const step = readStep(text);
  if ('problem' in step || step.value.verb === 'wait') return undefined;
  if (brokers === undefined)
    return l10n.t(
      'The step "{0}" requires an Eddy cluster and permission to control it. Run the file on the embedded cluster, or remove the step.',
      text,
    );
  const { length } = brokers.nodes();
  const { broker = 1 } = step.value;
  return broker > length
    ? l10n.t('Broker {0} does not exist. Use a number from 1 to {1}.', broker, length)
    : undefined;
}
