/** Finds the outcomes of comparing a part of the message with constants. */
import type { SyntaxNode } from '../../../code/syntax/syntaxNode.ts';
import type { ServiceConfig } from '../serviceConfig.ts';
import { readConstants } from './readConstants.ts';
import { compareWith, isTypeSubject, type Outcomes, unknownOutcomes } from './traceValue.ts';
import type { TraceFrame, TraceResult, UseRecorder } from './useRecorder.ts';

/** A deeper condition is business logic, unless it tests the message's type. */
const maxGuardDepth = 2;

export function traceComparison(
  nodes: readonly (SyntaxNode | undefined)[],
  values: readonly TraceResult[],
  frame: TraceFrame,
  { recorder, config }: { readonly recorder: UseRecorder; readonly config: ServiceConfig },
): Outcomes {
  const side = values[0] === undefined ? 1 : 0;
  const constant = nodes[1 - side];
  const subject = values[side];
  const isField = subject?.kind === 'field';
  if (isField && !isTypeSubject(subject) && frame.depth > maxGuardDepth) return unknownOutcomes;
  const passed = frame.texts.get(constant?.text ?? '');
  if (passed !== undefined) return compareWith(subject, [passed]);
  const constants = readConstants(constant, subject, frame.method, config);
  if (isField && isTypeSubject(subject) && constants.length === 0 && constant?.text !== 'null')
    recorder.recordUnresolved(subject, frame);
  return compareWith(subject, constants);
}
