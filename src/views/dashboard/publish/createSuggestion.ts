/** Selects the source of the form's suggestion: a saved message, a recent message, or the declarations. */

import type { Localizer } from '../../../base/localizer.ts';
import type { ProducerPlan } from '../../../formats/kafkaFile/plan.ts';
import type { ShapeText } from '../../../formats/messages/shape/compareShape.ts';
import { createTypeSample } from '../../../formats/messages/shape/createTypeSample.ts';
import type {
  CodeLocation,
  DeclaredPayload,
  TopicPayloads,
} from '../../../formats/messages/shape/declaredPayload.ts';
import type { TopicShape } from '../../../formats/messages/shape/topicShape.ts';
import type { RecordSide } from '../../../formats/schema/wire.ts';
import { applySchemaFile } from '../../../services/run/applySchemaFile.ts';
import type { AdvisorEncoders } from './advisorEncoders.ts';
import type { PublishedValues } from './publishedValues.ts';
import {
  listTypeChoices,
  type SourcedSuggestion,
  suggestFromMessages,
  suggestFromSaved,
  suggestWithoutMessages,
} from './suggestDraft.ts';

export interface SuggestionRequest {
  readonly topic: string;
  readonly listener: CodeLocation | undefined;
  readonly typeName: string | undefined;
}

/** The recent message on which a suggestion is based. */
export interface CopySource {
  readonly typeName: string | undefined;
  readonly shape: TopicShape;
  readonly notes: readonly ShapeText[];
  readonly encoders: NonNullable<ProducerPlan['encoders']>;
}

interface SuggestionSources {
  readonly topicShape: TopicShape | undefined;
  readonly found: TopicPayloads | undefined;
  /** The message to copy again, instead of a newer one of its type. */
  readonly previous: CopySource | undefined;
  readonly encoders: AdvisorEncoders;
  readonly publishedValues: PublishedValues;
  readonly now: number;
  readonly l10n: Localizer;
}

export async function createSuggestion(
  { topic, listener, typeName }: SuggestionRequest,
  sources: SuggestionSources,
): Promise<SourcedSuggestion & { readonly noted: readonly DeclaredPayload[]; readonly copied?: CopySource }> {
  const { topicShape, found, previous, now, l10n } = sources;
  const selected = createTypeSample(topic, found, topicShape, {
    now,
    preferred: listener,
    typeName: typeName ?? previous?.typeName,
  });
  const choices = {
    types: listTypeChoices(selected.types, l10n),
    typeName: selected.type?.name,
    noted: selected.noted,
  };
  if (selected.origin === 'user')
    return {
      ...suggestFromSaved(selected.saved, selected.label, l10n),
      keyField: topicShape?.keyField,
      isTestMessage: selected.saved.keptFolder !== undefined && selected.saved.label !== '',
      ...choices,
    };
  const shape = selected.origin === 'traffic' ? selected.shape : topicShape;
  const loadDefault = async (side: RecordSide) => {
    if (shape !== undefined && !shape.example[`${side}Schema`]) return undefined;
    return await sources.encoders.loadDefault(topic, side);
  };
  const [key, value] = await Promise.all([loadDefault('key'), loadDefault('value')]);
  if (selected.origin === 'code') {
    const sample = value?.schema
      ? selected.sample
      : await applySchemaFile(topic, selected.sample, (request) => sources.encoders.load(request));
    const suggestion = suggestWithoutMessages({ key, value }, sample, found?.serializers, l10n);
    // A schema replaces the sample's value and its notes.
    const noted = value?.schema === undefined ? selected.noted : [];
    return { ...sources.publishedValues.updateLabel(topic, suggestion, l10n), ...choices, noted };
  }
  const encoders = { ...(key?.schema && { key: key.schema }), ...(value?.schema && { value: value.schema }) };
  let copied: CopySource = {
    typeName: choices.typeName,
    shape: selected.shape,
    notes: selected.notes,
    encoders,
  };
  if (previous !== undefined && previous.typeName === copied.typeName) copied = previous;
  return { ...suggestFromMessages(copied.shape, { key, value }, l10n), copied, ...choices };
}
