/** Recognises a dead-letter or retry topic whose name is only partly known: `record.topic() + ".DLT"`. */
import { joinWords } from '../../naming/words.ts';
import { type Expression, simpleName } from './program.ts';
import type { TopicCallSite } from './rules.ts';
import type { SymbolTable } from './symbolTable.ts';
import type { ValueResolver } from './valueResolver.ts';

const maxDepth = 4;

export function markDeadLetter(
  use: TopicCallSite,
  topic: Expression,
  scopes: SymbolTable,
  values: ValueResolver,
): TopicCallSite {
  const matches = (expression: Expression | undefined, depth: number): boolean => {
    if (expression === undefined || depth > maxDepth) return false;
    const matchesPart = (part: Expression | undefined): boolean => matches(part, depth + 1);
    if (hasDeadLetterWord(simpleName(expression) ?? '')) return true;
    if (values.resolveStrings(expression).some(({ value }) => hasDeadLetterWord(value))) return true;
    switch (expression.kind) {
      case 'concatenation':
        return expression.parts.some(matchesPart);
      case 'call':
        return (
          matchesPart(expression.callee) ||
          expression.arguments.some(({ value }) => value.kind === 'text' && matchesPart(value))
        );
      case 'reference': {
        const declarations = scopes.resolveReference(expression);
        return declarations.length === 1 && matchesPart(declarations[0]?.value);
      }
      default:
        return false;
    }
  };
  return use.role === 'writes' && matches(topic, 0) ? { ...use, isDeadLetter: true } : use;
}

function hasDeadLetterWord(text: string): boolean {
  return /\b(?:dlq|dlt|dead ?letters?|retry)\b/i.test(joinWords(text, ' '));
}
