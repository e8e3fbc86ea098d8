/** Reads the ports from an invalid cluster file, for the commands that need nothing else from it. */
import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { parseJsonWithComments } from '../../formats/schema/exactJson.ts';
import type { ClusterFile } from './clusterFile.ts';
import { getRegistryPort } from './mergeServerOptions.ts';
import { parseClusterFile } from './parseClusterFile.ts';

/**
 * Returns undefined if the brokers' port is unclear: its key is invalid, repeated or misspelled, or may
 * follow a syntax error. If only the registry's port is unclear, the result has no registry.
 */
export function recoverPorts(text: string): ClusterFile | undefined {
  const { valid, rest } = splitAtSyntaxError(text);
  const { node } = parseJsonWithComments(valid);
  if (node?.type !== 'object') return undefined;
  const unparsedWords = rest.match(/[\w.-]+/g) ?? [];
  const readKeys = (...keys: readonly string[]): ClusterFile | undefined => {
    const isKey = (word: string): boolean =>
      findSimilarName(word.replace(/^ports$/, 'port'), keys) !== undefined;
    if (unparsedWords.some(isKey)) return undefined;
    const members = node.members.filter(({ name }) => isKey(name.value));
    const texts = members.map(({ name, value }) => valid.slice(name.start, value.end));
    return parseClusterFile(`{${texts.join()}}`).content;
  };
  const withPort = readKeys('port');
  if (withPort === undefined) return undefined;
  const withRegistry = readKeys('schemaRegistry', 'schemas', 'containers') ?? readKeys('schemaRegistry');
  const port = getRegistryPort(withRegistry ?? {});
  // If the number of brokers is unknown, the following ports may belong to another cluster.
  const withBrokers = readKeys('brokers') ?? { brokers: 1 };
  return { ...withPort, ...withBrokers, schemaRegistry: port === undefined ? false : { port } };
}

/** `valid` is an object with the top-level members that are complete before the first syntax error. */
function splitAtSyntaxError(text: string): { readonly valid: string; readonly rest: string } {
  const { problem } = parseJsonWithComments(text);
  if (problem === undefined) return { valid: text, rest: '' };
  const tokens = /"(?:[^"\\]|\\.)*"?|\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|[{}[\],]/g;
  let [depth, end] = [0, 0];
  for (const { 0: token, index } of text.slice(0, problem.start).matchAll(tokens)) {
    if (token === '{' || token === '[') depth++;
    else if (token === '}' || token === ']') depth--;
    else if (token === ',' && depth === 1) end = index;
  }
  return { valid: end === 0 ? '{}' : `${text.slice(0, end)}}`, rest: text.slice(end) };
}
