/** Finds the call at which the linter has seen a topic. */
import { splitNodeTypes } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { TopicSite } from '../payloadType.ts';
import type { Dialect } from './dialect.ts';
import { callTypes, functionTypes, readCall } from './expressions.ts';

const nameTypes = splitNodeTypes(
  'string template_string identifier shorthand_property_identifier member_expression attribute',
);
const kafkaCall = /subscri|consume|listen|pattern|agent|publish|produce|send|emit/i;
/** Calls that only compute a topic's name. */
const lookupCall = /^(?:get\w*|format|str|String|values)$/;

/**
 * A site has only a line, which is that of the call or of its topic argument. A call that is named like a
 * Kafka call is preferred, then one with the topic's name in an argument, then the innermost one.
 */
export function findTopicCall({ path, line, topic }: TopicSite, dialect: Dialect): SyntaxNode | undefined {
  const { sources } = dialect;
  const getLine = (node: SyntaxNode) => sources.workspace.getLine(path, node);
  const candidates = (sources.parse(path)?.descendants(callTypes) ?? []).flatMap((call) => {
    const list = call.field('arguments');
    if (list === undefined || line < getLine(call) || line > getLine(list.children.at(-1) ?? list)) return [];
    const name = readCall(call)?.name ?? '';
    const isAtStart = line <= getLine(list);
    const names = list
      .descendants(nameTypes, functionTypes)
      .filter((node) => isAtStart || getLine(node) === line);
    const hasTopic = names.some((node) => dialect.readConstant(node) === topic);
    const score = (kafkaCall.test(name) ? 2 : 0) + (hasTopic ? 1 : 0);
    return score === 0 || names.length === 0 || lookupCall.test(name) ? [] : [{ call, score }];
  });
  return candidates.toSorted((a, b) => a.score - b.score).at(-1)?.call;
}
