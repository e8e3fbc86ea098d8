/**
 * The JSON encoding of the host's messages to a browser. VS Code transfers a `Uint8Array` unchanged, but JSON
 * has no such type, so it is sent as `{"$bytes": BASE64}`.
 */
import { isObject } from './isObject.ts';

const bytesKey = '$bytes';

export function stringifyMessage(message: object): string {
  return JSON.stringify(message, (_key, value: unknown) => {
    if (!(value instanceof Uint8Array)) return value;
    return { [bytesKey]: btoa(Array.from(value, (byte) => String.fromCharCode(byte)).join('')) };
  });
}

/** The result is not validated, because the page trusts its host. */
export function parseMessage<Message>(text: string): Message {
  // A reviver makes parsing several times slower, and few messages contain bytes.
  if (!text.includes(`{"${bytesKey}":`)) return JSON.parse(text);
  return JSON.parse(text, (_key, value: unknown) => {
    const base64 = isObject(value) ? value[bytesKey] : undefined;
    if (typeof base64 !== 'string') return value;
    return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  });
}
