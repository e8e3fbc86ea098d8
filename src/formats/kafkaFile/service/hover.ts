/** Computes the hover for a keyword, property, pragma, setting value, template or topic. */
import { type Span, shiftSpan } from '../syntax.ts';
import { parseTemplate } from '../template.ts';
import { definitionsAt } from '../variables/definitions.ts';
import type { VariableReference } from '../variables/reference.ts';
import { clockVariables, keywordTerms, type LanguageTerm } from '../vocabulary.ts';
import { type CursorContext, findTerm, sliceSpan } from './cursorContext.ts';
import { renderExample } from './examples.ts';
import type { HoveredTopic, LocalizableText, ServiceData, TopicLayout } from './serviceData.ts';

export interface HoverInfo {
  readonly span: Span;
  readonly sentences: readonly LocalizableText[];
  /** An example or a value, shown below the sentences. */
  readonly code?: string;
}

export function getHover(context: CursorContext, data: ServiceData): HoverInfo | undefined {
  const { kind, part: span, owner, location, line } = context;
  const explain = (term: LanguageTerm | undefined): HoverInfo | undefined =>
    term?.locations.includes(location)
      ? { span, sentences: [[term.description]], code: term.example }
      : undefined;
  switch (kind) {
    case 'keyword': {
      const term = keywordTerms.find(({ name }) => name === span.text);
      return term && { span, sentences: [[term.description]] };
    }
    case 'name':
      return line.text.includes(':') ? explain(findTerm(span.text)) : undefined;
    case 'pragma':
      return explain(findTerm(`@${span.text}`));
    case 'template':
      return templateHover(context, data);
    case 'setting': {
      if (owner === 'topic') return data.topic && { span, sentences: describeTopic(data.topic) };
      const firstWord = (text: string) => text.split(/[\s(]/)[0];
      const choices =
        findTerm(owner)?.choices?.filter(({ text }) => firstWord(text) === firstWord(span.text)) ?? [];
      // Steps with the same verb differ in their next words. The values of options are only examples.
      const words = span.text.toLowerCase().split(/\s+/);
      const isMatch = (text: string) =>
        text
          .toLowerCase()
          .split(' ')
          .every((word) => word.includes('=') || words.includes(word));
      const description = (choices.findLast(({ text }) => isMatch(text)) ?? choices[0])?.description;
      return description === undefined ? undefined : { span, sentences: [[description]] };
    }
    default:
      return undefined;
  }
}

export function describeTopicLayout({ partitions, replicas }: TopicLayout): LocalizableText {
  return ['Partitions: {0} · replication factor: {1}', partitions, replicas];
}

function describeTopic({ name, cluster, layout, denial, lines }: HoveredTopic): readonly LocalizableText[] {
  if (denial !== undefined) return [['{0}', denial]];
  if (layout === undefined) return [['Topic "{0}" does not exist on {1}.', name, cluster]];
  return [
    ['{0} on {1}', name, cluster],
    describeTopicLayout(layout),
    ...lines.map((line): LocalizableText => ['{0}', line]),
  ];
}

const maxExampleLength = 300;

function templateHover(context: CursorContext, data: ServiceData): HoverInfo | undefined {
  const { text, start } = sliceSpan(context.line, context.part.start - 2);
  const [call] = parseTemplate(text, true).calls;
  if (call?.start !== 0 || call.kind === 'literal') return undefined;
  const span = shiftSpan({ start: 0, end: call.end }, start);
  if (call.kind === 'reference') {
    const info = referenceHover(call, context, data);
    return info && { span, ...info };
  }
  const code = renderExample(text.slice(0, call.end), data)?.slice(0, maxExampleLength);
  const clock = clockVariables.find((candidate) => candidate.text === context.part.text);
  const sentence: LocalizableText = clock
    ? [clock.description]
    : ['{0} generates random data, for example:', context.part.text];
  return code === undefined ? undefined : { span, sentences: [sentence], code };
}

function referenceHover(
  { name, path }: VariableReference,
  { file, index }: CursorContext,
  { environment }: ServiceData,
): Omit<HoverInfo, 'span'> | undefined {
  if (name === 'env') return { sentences: [['The environment variable {0}.', path.join('.')]] };
  if (name === 'row') return { sentences: [['From each row of the file in "{0}".', '@messages']] };
  if (path.length > 0)
    return { sentences: [['From the last message that PRODUCER {0} has published.', name]] };
  const definition = definitionsAt(file, file.blocks[index]).findLast(
    (candidate) => candidate.name.text === name,
  );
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
