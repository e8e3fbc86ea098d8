/**
 * Compares the message of a PRODUCER block with the recent messages and the types of its topic, without
 * sending it.
 */
import { isCredentialHeader } from '../../base/settings/credentialNames.ts';
import type { EncoderRequest, LoadedEncoder } from '../../client/schemas/encoder.ts';
import { planProducer } from '../../formats/kafkaFile/plan.ts';
import { readProducerFields } from '../../formats/kafkaFile/producerFields.ts';
import { findPragma, findProperty, type ProducerBlock, type Span } from '../../formats/kafkaFile/syntax.ts';
import { renderMessage } from '../../formats/kafkaFile/variables/renderMessage.ts';
import type { VariableScope } from '../../formats/kafkaFile/variables/scope.ts';
import { checkMessage } from '../../formats/messages/shape/checkMessage.ts';
import {
  missingHeaderTemplate,
  type ShapeWarning,
  selectTemplate,
  withoutGeneratedKey,
} from '../../formats/messages/shape/compareShape.ts';
import type { DeclaredPayload } from '../../formats/messages/shape/declaredPayload.ts';
import type { TopicShape } from '../../formats/messages/shape/topicShape.ts';
import { type EncoderChooser, withEncoders } from './planEncoders.ts';

/** Marks a block that sends a different message on purpose. */
export const allowMismatchPragma = 'allow-mismatch';

export interface BlockShapeWarning extends ShapeWarning {
  /** Relative to the block. */
  readonly span: Span;
}

export interface ShapeLoaders {
  loadShape(topic: string): Promise<TopicShape | undefined>;
  loadPayloads(topic: string): Promise<readonly DeclaredPayload[]>;
  loadEncoder(request: EncoderRequest): Promise<LoadedEncoder>;
  readonly chooseEncoder?: EncoderChooser;
}

/**
 * Checks the first message of the block. Returns no warnings if the block has errors, which are reported
 * elsewhere, or if its message depends on a data file, a secret or the result of another block.
 */
export async function checkBlockShape(
  block: ProducerBlock,
  scope: VariableScope,
  { loadShape, loadPayloads, loadEncoder, chooseEncoder }: ShapeLoaders,
): Promise<readonly BlockShapeWarning[]> {
  if (findPragma(block, allowMismatchPragma) !== undefined) return [];
  const planned = planProducer(block, scope.variables.functions, scope);
  if ('problems' in planned || planned.plan.rowFile !== undefined) return [];
  const topic = planned.plan.topic.text;
  const [shape, payloads] = await Promise.all([loadShape(topic), loadPayloads(topic)]);
  if (shape === undefined && payloads.length === 0) return [];
  const loaded = await withEncoders(planned.plan, loadEncoder, chooseEncoder);
  if ('failure' in loaded) return [];
  const template = loaded.plan.values?.[0];
  const rendered = renderMessage(loaded.plan, scope, template && { template }, 0, Date.now());
  if ('problem' in rendered) return [];
  return checkMessage(rendered.value.record, shape, payloads).map((warning) => ({
    ...withoutGeneratedKey(warning, block.value?.text ?? ''),
    ...(addsCredential(warning) && { fix: undefined }),
    template: selectTemplate(warning, 'block'),
    span: findSpan(block, warning),
  }));
}

/** The fix for a missing header would copy its value from a recent message into the file. */
function addsCredential({ template, values: [, name = ''] }: ShapeWarning): boolean {
  return template === missingHeaderTemplate && isCredentialHeader(name);
}

/** A missing key or header is reported at the topic, and a value at its first line. */
function findSpan(block: ProducerBlock, { field, values: [path = ''] }: ShapeWarning): Span {
  const fields = readProducerFields(block, () => undefined);
  const span = field === 'headers' ? findProperty(block, 'headers')?.value : fields[field];
  if (span === undefined || span.text === '') return fields.topic ?? block.keyword;
  if (span !== block.value) return span;
  // A warning about a field has its path as the first value.
  const name = JSON.stringify(path.replaceAll('[]', '').replace(/^.*\./, ''));
  const index = span.text.indexOf(`${name}:`);
  const [start, length] = index === -1 ? [0, span.text.search(/[\r\n]|$/)] : [index, name.length];
  return { start: span.start + start, end: span.start + start + length };
}
