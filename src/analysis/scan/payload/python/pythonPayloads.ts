/**
 * Finds the type of a message in Python: at FastStream and Faust handlers, in consumers and at publishers.
 */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { Decoding, Dialect } from '../dynamic/dialect.ts';
import { type CallParts, getKeywordArgument, readCall } from '../dynamic/expressions.ts';
import { MessageFlow } from '../dynamic/messageFlow.ts';
import { findPublishedSites } from '../dynamic/publishedType.ts';
import { Sources } from '../dynamic/sources.ts';
import { findTopicCall } from '../dynamic/topicCall.ts';
import { describeType, isStructured, withoutNull } from '../dynamic/typeAlgebra.ts';
import type { PayloadLanguage, PayloadSite } from '../payloadType.ts';
import { findDecoratedFunction, followAgent, followSubscriber } from './frameworkHandlers.ts';
import { PythonTypes } from './pythonTypes.ts';

const modelParser = /^(?:model_validate(?:_json)?|parse_obj|parse_raw|from_dict|from_json|from_data)$/;

export const pythonPayloads: PayloadLanguage = {
  paths: /\.py$/,
  findSites(topicSite, workspace) {
    const types = new PythonTypes(new Sources(workspace));
    const dialect = createDialect(types);
    const call = findTopicCall(topicSite, dialect);
    if (call === undefined) return [];
    const name = readCall(call)?.name;
    const handler = findDecoratedFunction(call, types);
    if (topicSite.role === 'writes')
      return name === 'publisher' || name === 'produces'
        ? findPublisher(call, handler, types)
        : findPublishedSites(call, dialect);
    const flow = new MessageFlow(dialect, topicSite.topic);
    if (handler === undefined) flow.followSubscription(call);
    else if (name === 'agent') followAgent(call, handler, flow, types);
    else followSubscriber(call, handler, flow, types);
    return flow.findings.toSites({ path: topicSite.path, line: topicSite.line });
  },
};

/** A FastStream publisher has a `schema`, or publishes the result of the function that it decorates. */
function findPublisher(call: SyntaxNode, handler: SyntaxNode | undefined, types: PythonTypes): PayloadSite[] {
  const annotation = getKeywordArgument(readCall(call), 'schema') ?? handler?.field('return_type');
  let value = withoutNull(types.read(annotation).type);
  if (value.kind === 'list' && getKeywordArgument(readCall(call), 'batch')?.text === 'True')
    value = value.item;
  if (!isStructured(value, types.sources)) return [];
  return [{ site: types.sources.locate(call), typeName: describeType(value), value }];
}

function createDialect(types: PythonTypes): Dialect {
  const { sources, names } = types;
  return {
    sources,
    resolve: (expression) => names.resolve(expression),
    readConstant: (expression) => names.readConstant(expression),
    findFunction: (expression) => names.findFunction(expression),
    readAnnotation: (annotation) => types.read(annotation).type,
    readDecoding: (expression) => readDecoding(expression, types),
    readCreatedType(expression) {
      const callee = readCall(expression)?.callee;
      if (callee && names.resolve(callee)?.type === 'class_definition') return types.read(callee).type;
      return readDecoding(expression, types)?.readType();
    },
  };
}

function readDecoding(node: SyntaxNode, types: PythonTypes): Decoding | undefined {
  const call = readCall(node);
  const [model, input] = (call && findModelAndInput(call, types)) ?? [];
  if (model === undefined || input === undefined) return undefined;
  const readType = () => {
    const declaration = types.names.resolve(model);
    // A function can take `**data` too, and a class can replace a parser with its own mapping.
    if (declaration?.type === 'function_definition' || !/(?:^|\.)[A-Z]|\[/.test(model.text)) return undefined;
    return call && types.names.findFunction(call.callee) ? undefined : types.read(model).type;
  };
  return { input, isValidated: call?.name !== 'cast', readType };
}

function findModelAndInput(call: CallParts, types: PythonTypes): readonly (SyntaxNode | undefined)[] {
  const { name, receiver, callee, values } = call;
  const [first, second] = values;
  if (first?.type === 'dictionary_splat' && call.args.length === 1)
    return [/^(?:model_)?construct$/.test(name) ? receiver : callee, first];
  if (receiver && /^validate_(?:python|json)$/.test(name))
    return [readCall(types.names.getValue(receiver))?.values[0], first];
  if (/^(?:cast|parse_obj_as|parse_raw_as|from_dict)$/.test(name) && second) return [first, second];
  if (name === 'from_dict' && !first)
    return [getKeywordArgument(call, 'data_class'), getKeywordArgument(call, 'data')];
  return [modelParser.test(name) ? receiver : getKeywordArgument(call, 'type'), first];
}
