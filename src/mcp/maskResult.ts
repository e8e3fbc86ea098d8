/** Masks the secrets in the value of a tool, and reports where. Names are never masked. */
import { type Secrets, secretPlaceholder } from './secrets.ts';

/** The fields of arguments and results that contain names, addresses or paths, alone or in a list. */
const nameFields: ReadonlySet<string> = new Set([
  ...['name', 'checkName', 'suggestion', 'cluster', 'subject', 'subjects', 'keySchema', 'valueSchema'],
  ...['topic', 'topics', 'createdTopic', 'subscribedTopics', 'group', 'groupId', 'clientId', 'service'],
  ...['bootstrapServers', 'registryUrl', 'clusterFile', 'file', 'path', 'at', 'code', 'publisher'],
]);
/** The fields of a message. The publisher has chosen all field names below them. */
const messageFields: ReadonlySet<string> = new Set(['key', 'value', 'headers']);
const maxListedPaths = 10;

/** Returns the value itself if it has no secret. */
export function maskResult(value: object, secrets: Secrets, knownNames: readonly string[]): object {
  const names = new Set([...knownNames, ...listNames(value)]);
  const maskedPaths = new Set<string>();
  const maskText = (text: string, path: string): string => {
    const masked = secrets.mask(text, names);
    if (masked !== text) maskedPaths.add(path);
    return masked;
  };
  const visit = (item: unknown, field: string, path: string, isInMessage: boolean): unknown => {
    if (typeof item === 'string') return !isInMessage && nameFields.has(field) ? item : maskText(item, path);
    if (typeof item === 'number' && isInMessage) {
      const masked = maskText(String(item), path);
      return masked === String(item) ? item : masked;
    }
    if (typeof item !== 'object' || item === null) return item;
    if (Array.isArray(item))
      return item.map((element, index) =>
        visit(element, field, isInMessage ? path : `${path}[${index}]`, isInMessage),
      );
    const entries = Object.entries(item).map(([name, member]) => {
      // The path ends at the key, value or headers, because a field name in them may be a secret.
      if (isInMessage) return [maskText(name, path), visit(member, name, path, true)];
      const startsMessage = messageFields.has(name) && /(?:^|\.)untrusted/.test(path);
      return [name, visit(member, name, path === '' ? name : `${path}.${name}`, startsMessage)];
    });
    return Object.fromEntries(entries);
  };
  const masked = visit(value, '', '', false) as object;
  return maskedPaths.size === 0 ? value : { masked: describeMasking([...maskedPaths]), ...masked };
}

/** Returns the contents of all name fields, except for those inside a message. */
export function listNames(item: unknown, field = ''): readonly string[] {
  if (typeof item === 'string') return nameFields.has(field) ? [item] : [];
  if (typeof item !== 'object' || item === null || messageFields.has(field)) return [];
  if (Array.isArray(item)) return item.flatMap((element) => listNames(element, field));
  return Object.entries(item).flatMap(([name, member]) => listNames(member, name));
}

function describeMasking(paths: readonly string[]): string {
  const listed = paths.slice(0, maxListedPaths).join(', ');
  const rest = paths.length > maxListedPaths ? ` and ${paths.length - maxListedPaths} more` : '';
  return `${secretPlaceholder} replaces a secret in ${listed}${rest}. The cluster has the original text. Do not publish the masked text.`;
}
