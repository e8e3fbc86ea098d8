/** Decides the key of text that is published from an editor, and prompts only if it is not evident. */
import { hasIdName, listEqualFields, readKey } from '../../../formats/messages/shape/keyField.ts';
import { listJsonFields } from '../../../formats/messages/shape/topicShape.ts';
import { parseJson } from '../../../formats/schema/exactJson.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';

/** A fixed key, or the path of the field that contains the key. An empty text means no key. */
export type KeySource = { readonly text: string } | { readonly field: string };

/** Returns the first candidate that gives every value a key, or prompts. Undefined if the user cancels. */
export async function chooseKey(
  host: HostDialogs,
  title: string,
  values: readonly string[],
  candidates: readonly (KeySource | undefined)[],
): Promise<KeySource | undefined> {
  const known = candidates.find(
    (key) => key && values.every((value) => resolveKey(key, value) !== undefined),
  );
  if (known !== undefined) return known;
  const text = await host.input({
    title,
    prompt: host.l10n.t(
      'Message key. Messages with the same key go to the same partition until partitions are added. Leave it empty for no key.',
    ),
  });
  if (text === undefined) return undefined;
  const [value = ''] = values;
  if (text === '' || values.length > 1) return { text };
  // A key that equals a field must follow that field when the file is edited and published again.
  const matches = listEqualFields(listJsonFields(parseJson(value).node), text);
  const match = matches.find(hasIdName) ?? matches[0];
  return match === undefined ? { text } : { field: match.path };
}

/** Returns undefined if the value lacks the key's field. */
export function resolveKey(key: KeySource, value: string): string | undefined {
  if ('text' in key) return key.text;
  return readKey(listJsonFields(parseJson(value).node), { path: key.field, isQuoted: false });
}
