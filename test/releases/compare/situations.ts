/** Generates the situations of the comparison. The same seed gives the same situations. */
import * as fc from 'fast-check';
import { type InputPlan, irregularLayoutNames, type LayoutName, layoutNames } from './inputs.ts';
import type { TopicPlan } from './topics.ts';

export type FrontEnd = 'file' | 'pipe' | 'dashboard' | 'mcp' | 'block' | 'dataFile' | 'seed';

export interface Situation {
  readonly frontEnd: FrontEnd;
  readonly input: InputPlan;
  readonly topic: TopicPlan;
}

/** Repeat a choice to make it more frequent. */
const oneOf = fc.constantFrom;

const anyInput: fc.Arbitrary<InputPlan> = fc.record({
  layout: oneOf(...layoutNames),
  rowCount: oneOf(1, 1, 2, 2, 3, 3, 4, 5, 5, 45, 45, 3_000, 12_000),
  separator: oneOf(',', ',', ';', '\t', '|'),
  lineEnd: oneOf('\n', '\n', '\n', '\r\n', '\r\n', '\r'),
  endsWithLineEnd: oneOf(true, true, false),
  language: oneOf('english', 'korean', 'german'),
  encoding: oneOf('utf8', 'utf8', 'utf8', 'utf8', 'utf8', 'markedUtf8', 'markedUtf16', 'utf16', 'legacy'),
  statesEncoding: fc.boolean(),
  hasTextName: oneOf(false, false, false, false, true),
});

const encodableLayouts: readonly LayoutName[] = ['messages', 'messages', 'tombstones', 'values', 'table'];
const usualInput: fc.Arbitrary<InputPlan> = fc.record({
  layout: oneOf<LayoutName[]>(...encodableLayouts, 'export', 'lines'),
  rowCount: oneOf(1, 2, 4, 6),
  separator: oneOf(','),
  lineEnd: oneOf('\n'),
  endsWithLineEnd: oneOf(true),
  language: oneOf('english', 'korean'),
  encoding: oneOf('utf8'),
  statesEncoding: oneOf(false),
  hasTextName: oneOf(false),
});

const irregularInput: fc.Arbitrary<InputPlan> = fc
  .tuple(usualInput, oneOf<LayoutName[]>(...irregularLayoutNames, 'spacedValues'), oneOf('\n', '\r\n'))
  .map(([input, layout, lineEnd]) => ({ ...input, layout, lineEnd }));

const anyTopic: fc.Arbitrary<TopicPlan> = fc.record({
  subject: oneOf('none', 'none', 'AVRO', 'AVRO', 'JSON', 'PROTOBUF'),
  hasKeySubject: oneOf(false, false, false, true),
  hasNewerVersion: fc.boolean(),
  earlier: oneOf('json', 'text', 'framed', 'framed', 'mixed', 'tombstones', 'otherType', 'unknownId'),
  earlierCount: oneOf(0, 1, 4, 5, 80),
  author: oneOf('application', 'application', 'application', 'eddy'),
  isCompacted: oneOf(false, false, true),
  partitionCount: oneOf(1, 3, 6),
  partitioner: oneOf('murmur2', 'murmur2', 'crc32'),
  hasSlowRegistry: oneOf(false, false, false, false, false, true),
});

const emptyTopic: fc.Arbitrary<TopicPlan> = fc.record({
  subject: oneOf('none', 'none', 'none', 'none', 'none', 'AVRO'),
  hasKeySubject: oneOf(false),
  hasNewerVersion: oneOf(false),
  earlier: oneOf('json'),
  earlierCount: oneOf(0),
  author: oneOf('application'),
  isCompacted: oneOf(false),
  partitionCount: oneOf(1, 3),
  partitioner: oneOf('murmur2'),
  hasSlowRegistry: oneOf(false),
});

/** Most situations vary only the input or only the topic, because a stop in one would hide the other. */
const situation: fc.Arbitrary<Situation> = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      frontEnd: oneOf('file', 'file', 'file', 'pipe', 'pipe', 'dashboard', 'dataFile'),
      input: anyInput,
      topic: emptyTopic,
    }),
  },
  {
    weight: 5,
    arbitrary: fc.record({
      frontEnd: oneOf('file', 'pipe', 'dashboard', 'mcp', 'block', 'seed'),
      input: usualInput,
      topic: anyTopic,
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      frontEnd: oneOf('file', 'file', 'pipe', 'pipe', 'dashboard'),
      input: irregularInput,
      topic: emptyTopic,
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ frontEnd: oneOf('file', 'pipe', 'dashboard'), input: anyInput, topic: anyTopic }),
  },
);

export function generateSituations(seed: number, count: number): Promise<readonly Situation[]> {
  return fc.sample<Situation>(situation, { seed, numRuns: count, plugins: [fc.unbiased()] });
}
