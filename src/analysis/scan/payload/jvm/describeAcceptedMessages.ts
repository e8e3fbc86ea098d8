/** Describes a listener's messages, with the rules that its parsers and its deserializer add to the types. */
import type { PayloadSite } from '../payloadType.ts';
import { applyParsedTexts } from './applyParsedTexts.ts';
import { describeListener, type Listener } from './describeListener.ts';
import { findListenerTypeId, usesSpringJson } from './findTypeId.ts';
import type { ServiceConfig } from './serviceConfig.ts';
import { unwrapMessage } from './unwrapMessage.ts';

export function describeAcceptedMessages(listener: Listener, config: ServiceConfig): readonly PayloadSite[] {
  const { type, isBatch, properties } = listener;
  const sites = applyParsedTexts(describeListener(listener, config), listener, config);
  const { value } = unwrapMessage(type, config.index, isBatch);
  if (value?.name !== 'String' || !usesSpringJson(properties, 'deserializer')) return sites;
  // The deserializer parses the value first, and it cannot create a `String` from an object.
  const typeId = findListenerTypeId('java.lang.String', properties);
  return sites.map((site) => ({ ...site, typeId, isQuoted: true }));
}
