/** Lists the actions of a run: the blocks and steps of a file, in order. */
import { LineIndex } from '../../base/text/lineIndex.ts';
import { hasExpectation, isExpectation } from '../../formats/kafkaFile/expectation.ts';
import { pragmasAbove } from '../../formats/kafkaFile/outerPragmas.ts';
import {
  findProperty,
  type KafkaFile,
  type KafkaFileBlock,
  type PositionedBlock,
  type Pragma,
} from '../../formats/kafkaFile/syntax.ts';

interface ActionPosition {
  /** A title that is unique within the file. */
  readonly title: string;
  /** The zero-based line number. */
  readonly line: number;
}

interface BlockAction extends ActionPosition {
  /** `consumer` is a CONSUMER block without an expectation. */
  readonly kind: 'producer' | 'expectation' | 'consumer';
  readonly positionedBlock: PositionedBlock;
}

export type RunAction = BlockAction | (ActionPosition & { readonly kind: 'step'; readonly pragma: Pragma });

export function listActions(file: KafkaFile): readonly RunAction[] {
  const lines = LineIndex.forEditor(file.text);
  const titles = new Set<string>();
  const createPosition = (name: string, offset: number): ActionPosition => {
    let title = name;
    for (let number = 2; titles.has(title); number += 1) title = `${name} (${number})`;
    titles.add(title);
    return { title, line: lines.lineAt(offset) };
  };
  const stepsAbove = (index: number): readonly RunAction[] =>
    pragmasAbove(file, index)
      .filter(({ name }) => name.text === 'do')
      .map((pragma) => ({ kind: 'step', pragma, ...createPosition(pragma.value.text, pragma.start) }));
  return [
    ...file.blocks.flatMap((positionedBlock, index): readonly RunAction[] => [
      ...stepsAbove(index),
      {
        kind: hasExpectation(positionedBlock.block) ? 'expectation' : positionedBlock.block.kind,
        positionedBlock,
        ...createPosition(blockTitle(positionedBlock.block), positionedBlock.start),
      },
    ]),
    ...stepsAbove(file.blocks.length),
  ];
}

function blockTitle(block: KafkaFileBlock): string {
  const name = block.label.text || (findProperty(block, 'topic')?.value.text ?? '');
  if (!hasExpectation(block)) return `${block.kind.toUpperCase()} ${name}`;
  const expectations = block.pragmas
    .filter(isExpectation)
    .map(({ name, value }) => `${name.text} ${value.text}`.trim());
  return block.label.text || `${name}: ${expectations.join(', ')}`;
}
