/** Encodes the messages of a file or a selection with the topic's schemas or formats. */

import { basename } from 'node:path';
import type { Localizer } from '../../../base/localizer.ts';
import type { SchemaTarget } from '../../../client/produce/encoding/exportedSchemas.ts';
import { loadStatedEncoder } from '../../../client/produce/encoding/loadStatedEncoder.ts';
import type { PayloadEncoder, PayloadEncoders } from '../../../client/produce/encoding/payloadEncoders.ts';
import { TopicEncoders } from '../../../client/produce/encoding/topicEncoders.ts';
import { planPublishing } from '../../../client/produce/planPublishing.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import type { FileTarget } from './checkFile.ts';
import { createEncoderContext } from './publishScope.ts';

export const noEncoders: PayloadEncoders = new Map();

export async function loadFileEncoders(target: FileTarget): Promise<PayloadEncoders> {
  const { host, service, topic, registry, evidence } = target;
  const context = await createEncoderContext(target, registry);
  const onWarning = (text: string): void => void host.notify('warning', text);
  return (await planPublishing({ ...context, service, topic, evidence, onWarning }, {})).encoders;
}

export function createStatedLoader(
  target: FileTarget,
  encoders: PayloadEncoders,
): SchemaTarget['loadStated'] {
  if (encoders === noEncoders) return undefined;
  return async (stated) => {
    const context = await createEncoderContext(target, target.registry);
    const { service, topic, evidence } = target;
    const encoded = { ...context, service, topic, evidence };
    return await loadStatedEncoder(stated, new TopicEncoders({ ...encoded, isPreview: true }), encoded);
  };
}

/** Shows an encoding error. Returns true if the user selects to publish the text unchanged. */
export async function offerUnencoded(host: HostDialogs, reason: string): Promise<boolean> {
  const { l10n } = host;
  const text = l10n.t('{0} Nothing was sent.', ensurePeriod(reason));
  return (await host.notify('error', text, getUnencodedLabel(l10n))) !== undefined;
}

export function getUnencodedLabel(l10n: Localizer): string {
  return l10n.t('Publish Without Encoding');
}

/** Returns one sentence for each encoder. */
export function describeEncoders(encoders: PayloadEncoders, l10n: Localizer): readonly string[] {
  const usable = [...encoders].filter(([, { conflict }]) => conflict === undefined);
  return usable.map(([side, encoder]) =>
    side === 'key'
      ? l10n.t('Keys are encoded with {0}.', getEncoderName(encoder, l10n))
      : l10n.t('Values are encoded with {0}.', getEncoderName(encoder, l10n)),
  );
}

function getEncoderName({ format, schema }: PayloadEncoder, l10n: Localizer): string {
  if (schema === undefined) return format.name === 'string' ? `string(${format.encoding})` : format.name;
  const { registered, file = '' } = schema;
  return registered ? l10n.t('{0}, version {1}', registered.subject, registered.version) : basename(file);
}

export function ensurePeriod(text: string): string {
  return /[.!?。]$/.test(text) ? text : `${text}.`;
}
