/**
 * What is said of the word under the pointer: a keyword, a property or pragma, its value, a template, or a
 * topic.
 */
import { placed, type Span } from '../syntax.ts';
import { parseTemplate } from '../template.ts';
import { definitionsAt } from '../variables/definitions.ts';
import type { Reference } from '../variables/reference.ts';
import { clocks, keywords, type Word } from '../vocabulary.ts';
import { type Context, sliceOf, wordOf } from './context.ts';
import { exampleOf } from './examples.ts';
import type { Facts, Sentence, TopicShape, TopicState } from './facts.ts';

export interface Hover {
  readonly span: Span;
  readonly sentences: readonly Sentence[];
  /** Shown below them: an example, or a value. */
  readonly code?: string;
}

export function hover(context: Context, facts: Facts): Hover | undefined {
  const { kind, part: span, owner, place, line } = context;
  const explained = (word: Word | undefined): Hover | undefined =>
    word?.places.includes(place) ? { span, sentences: [[word.meaning]], code: word.example } : undefined;
  switch (kind) {
    case 'keyword': {
      const word = keywords.find(({ name }) => name === span.text);
      return word && { span, sentences: [[word.meaning]] };
    }
    case 'name':
      return line.text.includes(':') ? explained(wordOf(span.text)) : undefined;
    case 'pragma':
      return explained(wordOf(`@${span.text}`));
    case 'template':
      return templateHover(context, facts);
    case 'setting': {
      if (owner === 'topic') return facts.topic && { span, sentences: topicSentences(facts.topic) };
      const first = (text: string) => text.split(/[\s(]/)[0];
      const meaning = wordOf(owner)?.choices?.find(({ text }) => first(text) === first(span.text))?.meaning;
      return meaning === undefined ? undefined : { span, sentences: [[meaning]] };
    }
    default:
      return undefined;
  }
}

export function shapeSentence({ partitions, replicas }: TopicShape): Sentence {
  return ['Partitions: {0} · replication factor: {1}', partitions, replicas];
}

function topicSentences({ name, cluster, shape, lines }: TopicState): readonly Sentence[] {
  if (shape === undefined) return [['Topic "{0}" does not exist on {1}.', name, cluster]];
  return [
    ['{0} on {1}', name, cluster],
    shapeSentence(shape),
    ...lines.map((line): Sentence => ['{0}', line]),
  ];
}

const longestExample = 300;

function templateHover(context: Context, facts: Facts): Hover | undefined {
  const { text, start } = sliceOf(context.line, context.part.start - 2);
  const [call] = parseTemplate(text, true).calls;
  if (call?.start !== 0 || call.kind === 'literal') return undefined;
  const span = placed({ start: 0, end: call.end }, start);
  if (call.kind === 'reference') {
    const said = referenceHover(call, context, facts);
    return said && { span, ...said };
  }
  const code = exampleOf(text.slice(0, call.end), facts)?.slice(0, longestExample);
  const clock = clocks.find((one) => one.text === context.part.text);
  const sentence: Sentence = clock
    ? [clock.meaning]
    : ['{0} generates random data, for example:', context.part.text];
  return code === undefined ? undefined : { span, sentences: [sentence], code };
}

function referenceHover(
  { name, path }: Reference,
  { file, index }: Context,
  { environment }: Facts,
): Omit<Hover, 'span'> | undefined {
  if (name === 'env') return { sentences: [['The environment variable {0}.', path.join('.')]] };
  if (name === 'row') return { sentences: [['From each row of the file in "{0}".', '@messages']] };
  if (path.length > 0)
    return { sentences: [['From the last message that PRODUCER {0} has published.', name]] };
  const definition = definitionsAt(file, file.blocks[index]).findLast((one) => one.name.text === name);
  if (definition !== undefined) {
    const line = file.text.slice(0, definition.name.start).split(/\r\n?|\n/).length;
    return { sentences: [['Variable from line {0}:', line]], code: definition.value.text };
  }
  if (!environment?.has(name)) return undefined;
  const code = environment.get(name);
  return code === undefined
    ? { sentences: [['"{0}" is a secret. Its value is not shown.', name]] }
    : { sentences: [['Variable from {0}:', '.eddy/environments.json']], code };
}
