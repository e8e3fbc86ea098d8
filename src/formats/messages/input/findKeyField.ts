/** Finds the field of a JSON value that is used as the key. */
import { getMember, type JsonNode, parseJson } from '../../schema/exactJson.ts';
import { LineError } from '../lineError.ts';

export class KeyFieldError extends LineError {}

/**
 * @param path a column name, or a path such as `items[0].sku`. It can start with `value.`, `$.` or a dot.
 * @throws {KeyFieldError} if the value is not JSON, or the field is missing or null
 */
export function findKeyField(json: string, path: string, line: number): JsonNode {
  const { node } = parseJson(json);
  if (node === undefined)
    throw new KeyFieldError(line, 'The value is not JSON, so the key cannot be taken from "{0}".', path);
  const field =
    getMember(node, path) ??
    followPath(node, path) ??
    followPath(node, path.replace(/^(?:value|\$)(?=[.[])/, ''));
  if (field === undefined || field.type === 'null')
    throw new KeyFieldError(
      line,
      'The key field "{0}" is missing or null. Add it, or use another field.',
      path,
    );
  return field;
}

function followPath(root: JsonNode, path: string): JsonNode | undefined {
  let node: JsonNode | undefined = root;
  let length = 0;
  for (const [step, quoted, index, plain] of path.matchAll(/\["([^"]*)"\]|\[(\d+)\]|\.?([^.[]+)/gy)) {
    const name = quoted ?? index ?? plain ?? '';
    node = node?.type === 'array' ? node.items[Number(name)] : node && getMember(node, name);
    length += step.length;
  }
  return length === path.length ? node : undefined;
}
