/** Converts Bean Validation annotations to keywords of JSON Schema. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { PayloadType } from '../payloadType.ts';
import { type Annotated, getWord, listValues } from './annotations.ts';

type Constraints = Record<string, string | number | undefined>;

const fixedConstraints = new Map<string, Constraints>([
  ['Positive', { exclusiveMinimum: 0 }],
  ['PositiveOrZero', { minimum: 0 }],
  ['Negative', { exclusiveMaximum: 0 }],
  ['NegativeOrZero', { maximum: 0 }],
  ['Past', { 'x-time': 'past' }],
  ['PastOrPresent', { 'x-time': 'past' }],
  ['Future', { 'x-time': 'future' }],
  ['FutureOrPresent', { 'x-time': 'future' }],
  ['Email', { format: 'email' }],
  ['URL', { format: 'uri' }],
  ['UUID', { format: 'uuid' }],
]);

export function readConstraints(
  { annotations }: Annotated,
  { kind }: PayloadType,
  evaluate: (node: SyntaxNode | undefined) => string | undefined,
): Readonly<Record<string, string | number>> {
  const size = kind === 'list' ? 'Items' : kind === 'map' ? 'Properties' : 'Length';
  const constraints = annotations.map((annotation): Constraints => {
    const text = (name: string) => evaluate(listValues(annotation, name)[0]);
    const number = (name: string) => Number(text(name));
    const isExclusive = getWord(annotation, 'inclusive') === 'false';
    switch (annotation.name) {
      case 'Min':
      case 'DecimalMin':
        return { [isExclusive ? 'exclusiveMinimum' : 'minimum']: number('value') };
      case 'Max':
      case 'DecimalMax':
        return { [isExclusive ? 'exclusiveMaximum' : 'maximum']: number('value') };
      case 'Range':
        return { minimum: number('min'), maximum: number('max') };
      case 'Size':
      case 'Length':
        return { [`min${size}`]: number('min'), [`max${size}`]: number('max') };
      case 'Pattern':
        return { pattern: text('regexp') };
      default:
        return fixedConstraints.get(annotation.name) ?? {};
    }
  });
  const isNotEmpty = annotations.some(({ name }) => name === 'NotBlank' || name === 'NotEmpty');
  const entries = [isNotEmpty ? { [`min${size}`]: 1 } : {}, ...constraints].flatMap(Object.entries);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined && !Number.isNaN(value)));
}
