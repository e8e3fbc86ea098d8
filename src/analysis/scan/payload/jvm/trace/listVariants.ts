/** Divides the messages of a listener into variants: one for each value on which its code branches. */
import type { CodeLocation } from '../../../../../formats/messages/shape/declaredPayload.ts';
import type { UnknownGuards } from '../../unknownGuards.ts';
import { findAnnotation, hasAnnotation, listValues } from '../annotations.ts';
import { listPattern } from '../builtinTypes.ts';
import type { Listener } from '../describeListener.ts';
import { evaluateText } from '../evaluateText.ts';
import { findParameterPart } from '../readParts.ts';
import type { ServiceConfig } from '../serviceConfig.ts';
import { unwrapMessage } from '../unwrapMessage.ts';
import { MessageTracer } from './messageTracer.ts';
import {
  getSubjectKey,
  type MessagePart,
  type PartUse,
  type TraceValue,
  type ValueTest,
} from './traceValue.ts';

export interface FixedValue {
  readonly subject: ValueTest['subject'];
  readonly value: string;
}

export interface Variant {
  /** The values that lead to the branch, outermost first. */
  readonly fixed: readonly FixedValue[];
  /** The values that lead elsewhere. */
  readonly excluded: readonly ValueTest[];
  readonly site?: CodeLocation;
  readonly uses: readonly PartUse[];
  readonly unknownGuards: UnknownGuards;
  /** True if a limit was reached, so that uses or other variants may be missing. */
  readonly isTruncated?: boolean;
}

const maxVariants = 40;
const maxBranches = 4 * maxVariants;

export function listVariants(listener: Listener, config: ServiceConfig): readonly Variant[] {
  const tracer = new MessageTracer(config);
  tracer.trace(listener.method, bindParameters(listener, config));
  const { unknownGuards } = tracer.recorder;
  const candidates = tracer.recorder.branches
    .slice(0, maxBranches)
    .flatMap((branch) => expandTests(branch.tests).map((fixed) => ({ ...branch, fixed })));
  const variants = new Map<string, Variant>();
  const listUses = (fixed: readonly FixedValue[]) =>
    tracer.recorder.uses.filter(({ tests }) => passes(fixed, tests));
  for (const { fixed, tests, site, isDefault } of candidates) {
    const key = fixed.map(({ subject, value }) => `${getSubjectKey(subject)}=${value}`).join();
    // A branch that only dispatches again is represented by its inner branches.
    const hasInner = candidates.some(
      (other) =>
        other.fixed.length > fixed.length &&
        passes(
          other.fixed,
          fixed.map(({ subject, value }) => ({ subject, values: [value] })),
        ),
    );
    if (variants.has(key) || (hasInner && !isDefault)) continue;
    variants.set(key, {
      fixed,
      site,
      excluded: tests.filter(({ isNegated }) => isNegated),
      uses: listUses(fixed),
      unknownGuards,
    });
    if (variants.size === maxVariants) break;
  }
  const isTruncated =
    tracer.isTruncated || variants.size === maxVariants || tracer.recorder.branches.length > maxBranches;
  if (variants.size === 0)
    return [{ fixed: [], excluded: [], uses: listUses([]), unknownGuards, isTruncated }];
  return [...variants.values()]
    .map((variant) => ({ ...variant, isTruncated }))
    .sort((a, b) => rankVariant(a, config.topic) - rankVariant(b, config.topic));
}

/** The first variant is the default sample. `DEPOSIT` is the most likely type on `account.deposit`. */
function rankVariant({ fixed: [first] }: Variant, topic: string): number {
  if (first === undefined) return 2;
  const toWords = (text: string): string => `-${text.toLowerCase().replaceAll(/[._]/g, '-')}-`;
  return toWords(topic).includes(toWords(first.value)) ? 0 : 1;
}

export function bindParameters(
  { method, type, variables, isBatch }: Listener,
  { index, topic }: ServiceConfig,
): Map<string, TraceValue | undefined> {
  const value: MessagePart = { kind: 'field', path: [], type: unwrapMessage(type, index, isBatch).value };
  const isSequence = listPattern.test(type?.name ?? '') || /^(?:Flux|Mono|Multi)$/.test(type?.name ?? '');
  const isBare = value.type === type || (isSequence && value.type === type?.arguments[0]);
  const bound = new Map<string, TraceValue | undefined>();
  for (const parameter of method.parameters) {
    const header = findAnnotation(parameter, 'Header');
    const [nameNode] = listValues(header, 'value', 'name');
    const name = nameNode ? evaluateText(nameNode, method.owner, index) : parameter.name;
    if (nameNode?.text.endsWith('RECEIVED_TOPIC') || name === 'kafka_receivedTopic')
      bound.set(parameter.name, { kind: 'topic', name: topic });
    else if (findParameterPart(parameter, method.owner, index) === 'key')
      bound.set(parameter.name, { kind: 'key' });
    else if (header !== undefined && name !== undefined)
      bound.set(parameter.name, { kind: 'header', path: [name] });
    else if (hasAnnotation(parameter, 'Headers')) bound.set(parameter.name, { kind: 'headers' });
    else if (parameter.type?.name === 'ConsumerRecord') bound.set(parameter.name, { kind: 'record', value });
  }
  for (const name of variables) bound.set(name, isBare ? value : { kind: 'record', value });
  return bound;
}

/** Returns each combination of values that passes the tests. */
function expandTests(tests: readonly ValueTest[]): readonly (readonly FixedValue[])[] {
  let combinations: readonly (readonly FixedValue[])[] = [[]];
  const expanded = new Set<string>();
  for (const { subject, values, isNegated } of tests) {
    if (isNegated || expanded.has(getSubjectKey(subject))) continue;
    expanded.add(getSubjectKey(subject));
    combinations = combinations
      .flatMap((fixed) => values.map((value) => [...fixed, { subject, value }]))
      .slice(0, maxVariants);
  }
  return combinations.filter((fixed) => passes(fixed, tests));
}

function passes(fixed: readonly FixedValue[], tests: readonly ValueTest[]): boolean {
  return tests.every(({ subject, values, isNegated = false }) => {
    const matches = fixed.some(
      (item) => getSubjectKey(item.subject) === getSubjectKey(subject) && values.includes(item.value),
    );
    return matches !== isNegated;
  });
}
