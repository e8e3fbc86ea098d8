/** Compares a new message with the types that the topic's listeners declare. Each difference is a warning. */
import { escapeTemplate } from '../../kafkaFile/literal.ts';
import type { HeaderText } from '../../kafkaFile/producerText.ts';
import { decodeUtf8, isReadableText } from '../bytes.ts';
import type { MessageToSend } from '../message.ts';
import { checkValue, isFormatWarning, unknownFieldTemplate } from './checkValue.ts';
import { findMessageType, hasDiscriminator, listCodeTypes } from './codeTypes.ts';
import type { ShapeFix, ShapeWarning } from './compareShape.ts';
import type { DeclaredPayload, PayloadSchema } from './declaredPayload.ts';
import {
  acceptsTypeId,
  getDistinctFileName,
  getFileName,
  listRejecters,
  selectReceivers,
  typeIdHeader,
} from './listeners.ts';
import { createPartText } from './sampleKey.ts';
import { describeMissingHandler } from './sampleNotes.ts';

const maxWarnings = 8;

/**
 * Compares the message with its own type, or else with each listener's closest type. A publisher's type is
 * used only if no listener declares the fields.
 * @param noted the handlers that cause no warning, because the message is a sample whose notes name them
 */
export function checkPayload(
  message: MessageToSend,
  payloads: readonly DeclaredPayload[],
  noted: readonly DeclaredPayload[] = [],
): readonly ShapeWarning[] {
  const { value } = message;
  if (value === null) return [];
  const skipsBranch = (payload: DeclaredPayload): boolean =>
    payload.unbranchedValue !== undefined &&
    payload.discriminator !== undefined &&
    !hasDiscriminator(message, payload);
  const selectSchema = (payload: DeclaredPayload): PayloadSchema | undefined => {
    if (!skipsBranch(payload)) return payload.declared?.value ?? payload.value;
    // A listener that tests a field has parsed the value as an object.
    const isParsed = payload.discriminator?.kind === 'field';
    return isParsed ? { type: 'object', ...payload.unbranchedValue } : payload.unbranchedValue;
  };
  const checkOwnValue = (payload: DeclaredPayload): readonly ShapeWarning[] => {
    const warnings = isReadableText(value)
      ? checkValue(value, { ...payload, value: selectSchema(payload) })
      : [];
    // A publisher that sends UUIDs does not prove that a listener needs them.
    return warnings.filter((warning) => payload.role === 'reads' || !isFormatWarning(warning));
  };
  const type = findMessageType(message, listCodeTypes(payloads));
  const own = type?.payloads ?? payloads;
  const results = selectReceivers(payloads, own).map((types) => {
    const reached = types.filter((payload) => !skipsBranch(payload));
    const candidates = reached.length > 0 ? reached : types;
    return selectClosest(candidates, (payload) => [
      ...checkParts(message, payload, payloads),
      ...checkOwnValue(payload),
    ]);
  });
  const hasFields = ({ value: schema }: DeclaredPayload): boolean =>
    (schema?.properties ?? schema?.items ?? schema?.anyOf) !== undefined;
  const publishers = own.filter((payload) => payload.role === 'writes' && hasFields(payload));
  const isOnlyPublished = own.every(({ role }) => role === 'writes');
  if (publishers.length > 0 && (isOnlyPublished || !results.some(({ payload }) => hasFields(payload))))
    results.push(selectClosest(publishers, checkOwnValue));
  // A listener often reads only a part of the message. A field is a mistake only if no listener knows it.
  const isKnownElsewhere = ({ template, values: [path] }: ShapeWarning): boolean =>
    template === unknownFieldTemplate &&
    results.some(
      ({ payload, warnings }) =>
        hasFields(payload) &&
        !warnings.some(
          ({ template: other, values }) =>
            other === template &&
            `${path}.`.replaceAll('[]', '').startsWith(`${values[0]?.replaceAll('[]', '')}.`),
        ),
    );
  const distinct = new Map<string, ShapeWarning>();
  const rejections = listRejecters(payloads, own).map((payload) => ({
    payload,
    warnings: [{ ...describeMissingHandler(payload, type?.name ?? ''), field: 'value' as const }],
  }));
  const reported = [...rejections, ...results].filter(({ payload }) => !noted.includes(payload));
  for (const warning of reported.flatMap<ShapeWarning>(({ warnings }) => warnings)) {
    const key = `${warning.template} ${warning.field === 'key' ? '' : warning.values[0]}`;
    if (!distinct.has(key) && !isKnownElsewhere(warning)) distinct.set(key, warning);
  }
  return [...distinct.values()].slice(0, maxWarnings);
}

/** @param types at least one type */
function selectClosest(
  types: readonly DeclaredPayload[],
  check: (payload: DeclaredPayload) => readonly ShapeWarning[],
) {
  return types
    .map((payload) => ({ payload, warnings: check(payload) }))
    .reduce((best, next) => (next.warnings.length < best.warnings.length ? next : best));
}

function checkParts(
  { key, headers = [] }: MessageToSend,
  payload: DeclaredPayload,
  payloads: readonly DeclaredPayload[],
): readonly ShapeWarning[] {
  const warnings: ShapeWarning[] = [];
  const listener = getFileName(payload);
  const requiresKey = payload.declared?.requiresKey ?? payload.key?.isRequired;
  if (key === undefined && requiresKey) {
    const template = 'The message has no key, but {0} requires one.';
    warnings.push({ field: 'key', template, values: [listener] });
  }
  const findHeader = (name: string) => headers.findLast((header) => header.key === name)?.value ?? undefined;
  const reportMissing = (name: string, fix: ShapeFix | undefined): void => {
    const template = 'The header {0} is missing, but {1} requires it.';
    warnings.push({ field: 'headers', template, values: [name, listener], fix });
  };
  for (const header of payload.headers) {
    const { name, format } = header;
    const isRequired = payload.declared?.requiredHeaders.includes(name) ?? header.isRequired;
    if (!isRequired || findHeader(name) !== undefined) continue;
    // A fix never invents a value.
    const isConstant = header.schema.enum?.length === 1;
    reportMissing(
      name,
      isConstant ? createHeaderFix({ key: name, value: createPartText(header, name, 0), format }) : undefined,
    );
  }
  const typeId = findHeader(typeIdHeader);
  const [needed] = payload.typeId?.values ?? [];
  if (typeId === undefined && payload.typeId?.isRequired && !payload.typeId.mayUseDefaultType) {
    const fix =
      needed === undefined
        ? undefined
        : createHeaderFix({ key: typeIdHeader, value: escapeTemplate(needed) });
    reportMissing(typeIdHeader, fix);
  } else if (typeId !== undefined && !acceptsTypeId(payload, decodeUtf8(typeId))) {
    const template = '{0} needs a different __TypeId__: {1}.';
    warnings.push({
      field: 'headers',
      template,
      values: [getDistinctFileName(payload, payloads), needed ?? ''],
    });
  }
  return warnings;
}

function createHeaderFix(header: HeaderText): ShapeFix {
  return {
    template: 'Add the header {0}',
    values: [header.key],
    apply: (text) => ({
      ...text,
      headers: [...text.headers.filter(({ key, value }) => key || value), header],
    }),
  };
}
