/** Compares `chooseSchema` with the manual's table, for every combination of evidence. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import {
  chooseSchema,
  type SampledPayload,
  type SchemaDecision,
  type SubjectEvidence,
} from '../../../../src/formats/messages/chooseSchema.ts';
import type { SchemaKind } from '../../../../src/formats/schema/schema.ts';
import type { RecordSide } from '../../../../src/formats/schema/wire.ts';

function framed(name: string, subject: string | undefined, kind: SchemaKind = 'AVRO') {
  return { content: 'framed', type: { kind, name, subject, version: 2 }, foreignFrame: undefined } as const;
}

const repeat = (content: 'json' | 'text' | 'binary', count: number): SampledPayload[] =>
  Array.from({ length: count }, () => ({ content }));
const [charge, refund, fee] = [framed('Charge', 'main'), framed('Refund', 'refunds'), framed('Fee', 'fees')];

const samples = {
  none: [],
  charge: [charge],
  refund: [refund],
  twoRefunds: [refund, refund],
  renamedCharge: [framed('Payment', 'main')],
  refundAndCharge: [refund, charge],
  refundAndFee: [refund, fee],
  halfRefund: [refund, ...repeat('json', 1)],
  rareRefund: [refund, ...repeat('json', 9)],
  unknownId: [{ ...charge, type: undefined }],
  chargeWithoutSubject: [framed('Charge', undefined)],
  foreignFrame: [charge, { ...charge, foreignFrame: 'Apicurio' }],
  fourJson: repeat('json', 4),
  fiveJson: repeat('json', 5),
  fiveText: repeat('text', 5),
  fiveBinary: repeat('binary', 5),
} satisfies Record<string, readonly SampledPayload[]>;
type SampleName = keyof typeof samples;

const subjects = {
  found: { state: 'found', name: 'main', typeNames: ['Charge'] },
  absent: { state: 'absent' },
  noRegistry: { state: 'noRegistry' },
  failed: { state: 'failed', reason: 'Down.' },
  hasRule: { state: 'hasRule', reason: 'ENCRYPT.' },
  unusable: { state: 'unusable', reason: 'Invalid.' },
} satisfies Record<string, SubjectEvidence>;

/**
 * The outcome if the subject is found, absent, without a registry, or unknown after a failure. A slash
 * separates the outcomes for a key and a value.
 */
const table: Record<SampleName, readonly [string, string, string, string]> = {
  none: ['subject', 'typed', 'typed', 'registryFailure'],
  charge: ['main 2/subject', 'main 2/main latest', 'noRegistry', 'registryFailure'],
  refund: ['refunds 2/refunds latest', 'refunds 2/refunds latest', 'noRegistry', 'registryFailure'],
  twoRefunds: ['refunds 2/refunds latest', 'refunds 2/refunds latest', 'noRegistry', 'registryFailure'],
  renamedCharge: ['main 2/subject', 'main 2/main latest', 'noRegistry', 'registryFailure'],
  refundAndCharge: ['main 2/subject', 'severalTypes', 'noRegistry', 'registryFailure'],
  refundAndFee: ['severalTypes', 'severalTypes', 'noRegistry', 'registryFailure'],
  halfRefund: ['refunds 2/refunds latest', 'typed', 'typed', 'registryFailure'],
  rareRefund: ['refunds 2/refunds latest', 'typed', 'typed', 'registryFailure'],
  unknownId: ['unknownSchemaId/subject', 'unknownSchemaId', 'noRegistry', 'registryFailure'],
  chargeWithoutSubject: ['main 2/subject', 'unknownSchemaId', 'noRegistry', 'registryFailure'],
  foreignFrame: ['foreignFrame', 'foreignFrame', 'foreignFrame', 'registryFailure'],
  fourJson: ['unusedSubject', 'typed', 'typed', 'typed'],
  fiveJson: ['warning', 'typed', 'typed', 'typed'],
  fiveText: ['warning/unusedSubject', 'typed', 'typed', 'typed'],
  // `findUnexpectedId` then rejects the subject's ID.
  fiveBinary: ['subject', 'typed', 'typed', 'typed'],
};
const columns = ['found', 'absent', 'noRegistry', 'failed'];
/** Eddy's own messages refine the subject only if they use it. */
const usesSubject: readonly SampleName[] = ['charge', 'renamedCharge', 'refundAndCharge', 'foreignFrame'];

function findExpected(
  side: RecordSide,
  state: string,
  theirs: SampleName,
  own: SampleName,
  isUnread: boolean,
) {
  if (state === 'hasRule') return 'schemaRule';
  if (state === 'unusable') return 'unusableSchema';
  const lacksEvidence = theirs === 'none' && isUnread;
  if (state === 'found' && lacksEvidence) return 'unreadTopic';
  if (state === 'found' && theirs === 'none' && !usesSubject.includes(own)) return 'subject';
  const outcomes = table[theirs === 'none' ? own : theirs][columns.indexOf(state)]?.split('/') ?? [];
  const outcome = side === 'key' ? outcomes[0] : outcomes.at(-1);
  const warns = outcome === 'typed' && lacksEvidence && side === 'value' && state !== 'failed';
  return warns ? 'warning' : outcome;
}

function summarize({ schema, conflict, warning }: SchemaDecision): string {
  if (conflict !== undefined) return conflict.code;
  if (schema === undefined) return warning === undefined ? 'typed' : 'warning';
  if (schema === 'subject' || schema.origin.type !== 'subject') return String(schema);
  return `${schema.origin.subject} ${schema.origin.version}`;
}

function choose(side: RecordSide, subject: SubjectEvidence, changes: object): SchemaDecision {
  const evidence = {
    applications: [],
    own: [],
    isEmpty: false,
    readFailure: undefined,
    isDenied: false,
    ...changes,
  };
  return chooseSchema({ topic: 'payments', side, subject, ...evidence }, englishLocalizer);
}

describe('chooseSchema', () => {
  const names = Object.keys(samples) as SampleName[];
  for (const side of ['key', 'value'] as const)
    for (const [state, subject] of Object.entries(subjects))
      it(`follows the table for a ${side} whose subject has the state ${state}`, () => {
        const pairs = names.flatMap((theirs) => names.map((own) => [theirs, own] as const));
        for (const [theirs, own] of pairs)
          for (const readFailure of [undefined, 'No leader.']) {
            const isEmpty = theirs === 'none' && own === 'none';
            const evidence = { applications: samples[theirs], own: samples[own], isEmpty, readFailure };
            const decision = choose(side, subject, evidence);
            const expected = findExpected(side, state, theirs, own, readFailure !== undefined);
            assert.equal(summarize(decision), expected, `${theirs}, own ${own}, ${readFailure}`);
            const bypasses = decision.conflict?.remedies.some(({ value }) => value === 'string');
            assert.equal(bypasses ?? state !== 'hasRule', state !== 'hasRule');
          }
      });

  it('needs no registry for the key of a topic whose messages have no keys', () => {
    assert.equal(summarize(choose('key', subjects.failed, {})), 'typed');
    assert.equal(summarize(choose('value', subjects.failed, {})), 'registryFailure');
  });

  it('takes the Protobuf message from the recent messages, and stops if the subject has several of them', () => {
    const subject = { ...subjects.found, typeNames: ['Charge', 'Refund'] };
    const applications = ['Refund', 'Charge'].map((name) => framed(name, 'main', 'PROTOBUF'));
    const { schema } = choose('value', subject, { applications: applications.slice(0, 1) });
    assert.equal(schema !== 'subject' && schema?.message, 'Refund');
    const { conflict } = choose('value', subject, { applications });
    assert.deepEqual([conflict?.code, conflict?.remedies[0]?.option], ['severalTypes', 'value-message']);
  });
});
