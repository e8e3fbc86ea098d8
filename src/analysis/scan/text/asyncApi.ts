/**
 * Finds topics in AsyncAPI 2 and 3 documents. A channel is a topic if it has Kafka bindings or the document
 * has a Kafka server.
 */
import type { NameOccurrence } from '../recogniserResult.ts';
import { type ConfigNode, getEntry, getText } from './configTree.ts';
import { toOccurrence } from './names.ts';

export function isAsyncApi(tree: ConfigNode): boolean {
  return getText(tree, 'asyncapi') !== undefined;
}

export function findChannelTopics(tree: ConfigNode): readonly NameOccurrence[] {
  const version = getText(tree, 'asyncapi')?.value ?? '';
  const channels = getEntry(tree, 'channels');
  if (channels?.kind !== 'map') return [];
  const servers = getEntry(tree, 'servers');
  const protocols =
    servers?.kind === 'map'
      ? servers.entries.map(({ value }) => getText(value, 'protocol')?.value ?? '')
      : [];
  const isKafka = protocols.some((protocol) => /^kafka/.test(protocol));
  const isOtherBroker = protocols.length > 0 && !isKafka;
  return channels.entries.flatMap(({ key, keyStart, value }) => {
    const bindings = getEntry(getEntry(value, 'bindings'), 'kafka');
    const bindingTopic = getText(bindings, 'topic');
    const address = getText(value, 'address');
    // The `topic` of the Kafka binding takes precedence over the channel's `address`. The address is also
    // reported only if both are equal.
    const isSame = address !== undefined && address.value === bindingTopic?.value;
    if (bindingTopic !== undefined)
      return [...(isSame ? toOccurrence(address) : []), ...toOccurrence(bindingTopic)];
    if (bindings === undefined && (!isKafka || isOtherBroker)) return [];
    if (address !== undefined) return toOccurrence(address);
    // In AsyncAPI 2, the key of a channel is its address. In AsyncAPI 3, a missing address is known only at
    // run time.
    return version.startsWith('2') ? toOccurrence({ value: key, start: keyStart }) : [];
  });
}
