/** Which words of a command are topics: Kafka's own scripts, kcat, rpk, kaf, kafkactl, Confluent's CLI. */
import type { NameOccurrence } from '../recogniser.ts';
import { namesIn } from './names.ts';
import { handedTopics, substituted } from './shellFunctions.ts';
import { type Alternatives, type Command, commandsOf, pieces, Variables, type Word } from './shellWords.ts';

interface Tool {
  /** The program's name, without its folder. */
  readonly program: RegExp;
  readonly topics: (words: Command) => readonly Alternatives[];
}

const tools: readonly Tool[] = [
  {
    program: /^kafka-(?!configs)[a-z-]+(?:\.sh|\.bat)?$/,
    topics: (words) => [
      ...valuesOf(words, /^--(?:topic|topics|input-topics?|output-topics?|intermediate-topics)$/),
    ],
  },
  {
    program: /^kafka-configs(?:\.sh|\.bat)?$/,
    topics: (words) => [
      ...valuesOf(words, /^--topic$/),
      ...(valuesOf(words, /^--entity-type$/).some(([type]) => type?.text === 'topics')
        ? valuesOf(words, /^--entity-name$/)
        : []),
    ],
  },
  { program: /^(?:kcat|kafkacat)$/, topics: kcatTopics },
  {
    program: /^rpk$/,
    topics: (words) =>
      after(
        words,
        /^topic$/,
        /^(?:create|produce|consume|describe|delete|alter-config|add-partitions|trim-prefix)$/,
      ),
  },
  {
    program: /^kaf$/,
    topics: (words) => [
      ...after(words, /^topics?$/, /^(?:create|describe|delete|add-config|lag)$/).slice(0, 1),
      ...after(words, /^(?:produce|consume)$/).slice(0, 1),
    ],
  },
  {
    program: /^kafkactl$/,
    topics: (words) => [
      ...after(words, /^(?:create|describe|delete|alter|clone)$/, /^topic$/).slice(0, 1),
      ...after(words, /^(?:produce|consume)$/).slice(0, 1),
    ],
  },
  {
    program: /^confluent$/,
    topics: (words) =>
      after(words, /^topic$/, /^(?:create|produce|consume|describe|delete|update)$/).slice(0, 1),
  },
  {
    program: /^aws$/,
    topics: (words) => (words[0]?.[0]?.text === 'kafka' ? valuesOf(words, /^--topic-name$/) : []),
  },
  { program: /^curl$/, topics: restTopics },
  { program: /^kaskade$|^plumber$|^zoe$/, topics: (words) => valuesOf(words, /^--topics?$/) },
];

/** The names in a script that begins at `start`; `known` are variables that it has from elsewhere. */
export function shellNames(text: string, known?: Variables, start = 0, depth = 0): readonly NameOccurrence[] {
  const variables = new Variables(known);
  const commands = [...commandsOf(text, variables, start), ...substituted(text, variables, start)];
  const handed = handedTopics(text, commands, variables, topicsOf);
  return [
    ...commands.flatMap((command) => commandNames(command, variables, depth)),
    ...handed.flatMap((words) => words.flatMap(namesOf)),
  ];
}

/** The names in one command, also where another program runs it: `docker exec …`. */
export function commandNames(command: Command, variables?: Variables, depth = 0): readonly NameOccurrence[] {
  if (!isRun(command)) return [];
  // A command may be handed to another shell in quotes.
  const scripts =
    depth > 3
      ? []
      : command.flatMap((words) => words.filter(({ text }) => /\s/.test(text) && mentionsTool(text)));
  return [
    ...topicsOf(command).flatMap((words) => words.flatMap(namesOf)),
    ...scripts.flatMap((script) =>
      shellNames(withoutEscapedQuotes(script.text), variables, script.start, depth + 1),
    ),
  ];
}

/** Turns `\"orders\"` into a quoted word at the same offset. */
function withoutEscapedQuotes(script: string): string {
  return script.replace(/(?<=\s)\\"([^"\\]*)\\"/g, ' "$1" ');
}

/** Words of a shell's own before a command. */
const keyword = /^(?:if|then|else|elif|do|while|until|time|[!{([@&-]+)$/;
/**
 * Programs that run others, by one word without any mark in it; any other such word begins a sentence or is
 * for searching.
 */
const runner =
  /^(?:sudo|doas|su|gosu|env|exec|eval|command|nohup|nice|timeout|watch|xargs|retry|run|call|start|cmd|kafka|bash|sh|zsh|ksh|ash|dash|ssh|docker|podman|nerdctl|kubectl|oc|k|minikube|vagrant|gcloud|aws|heroku|fly|npx|curl)$/;
/** Functions that say something: `log_info "kafka-topics is missing"`. */
const speaker =
  /(?:^|[_-])(?:echo|print\w*|log|logger|info|warn\w*|err\w*|msg|say|usage|help|title|status)(?:$|[_-])/i;

/**
 * Whether a command runs what it names, and does not speak of it: `echo "use kcat -t orders"`,
 * `apt-get install kcat`.
 */
function isRun(command: Command): boolean {
  const first = command.find((words) => !keyword.test(words[0]?.text ?? ''));
  return (first ?? []).some((word) => {
    if (toolOf(word) !== undefined || /\s/.test(word.text)) return true;
    return /^[a-z]+$/i.test(word.text)
      ? runner.test(word.text)
      : !speaker.test(word.text) && !installer.test(word.text);
  });
}

export function isMessageFunction(name: string): boolean {
  return speaker.test(name);
}

const installer = /^(?:apt-get|Write-\w+)$/;

/** The words of a command that are topics. */
function topicsOf(words: Command): readonly Alternatives[] {
  // The program may be a variable that holds the start of a command: `$KAFKA_TOPICS --create`.
  const program = words.findIndex(([word]) => !keyword.test(word?.text ?? ''));
  const command = words.flatMap((values, index) =>
    index === program && values[0] !== undefined && /\s/.test(values[0].text)
      ? pieces(values[0]).map((word) => [word])
      : [values],
  );
  const at = command.findIndex((words) => words.some((word) => toolOf(word) !== undefined));
  // `$(RPK)` may stand for a whole command that ends with the tool.
  const tool = command[at]?.map(toolOf).find((one) => one !== undefined);
  return tool === undefined ? [] : tool.topics(command.slice(at + 1));
}

/** Cheap: without it no command in the text is one of Kafka's. */
export function mentionsTool(text: string): boolean {
  return /kafka-[a-z-]+|\bkcat\b|kafkacat|\brpk\b|\bkaf\b|kafkactl|\bconfluent\b|vnd\.kafka|\/v3\/clusters\/|\baws kafka\b/.test(
    text,
  );
}

function toolOf(word: Word | undefined): Tool | undefined {
  const program = word?.text.split(/[/\\]/).at(-1) ?? '';
  return tools.find((tool) => tool.program.test(program));
}

/** `orders`, `orders:0,1` and lists of them. */
export function namesOf(word: Word): readonly NameOccurrence[] {
  if (word.isUnknown) return [];
  const bare = word.text.replace(/:[\d,-]*$/, '');
  return namesIn({ value: bare, start: word.start });
}

/** `--topic orders` and `--topic=orders`. */
export function valuesOf(words: Command, option: Pick<RegExp, 'test'>): readonly Alternatives[] {
  return words.flatMap(([word], index) => {
    const text = word?.text ?? '';
    const [name = '', value] = text.split(/=(.*)/s);
    if (!option.test(name) || word === undefined) return [];
    if (value === undefined) return words.slice(index + 1, index + 2);
    return [
      [
        {
          text: value,
          start: word.start + name.length + 1,
          isUnknown: word.isUnknown || value.includes('$'),
        },
      ],
    ];
  });
}

/** What follows these words in this order, without options and their values. */
function after(words: Command, ...path: readonly RegExp[]): readonly Alternatives[] {
  let at = 0;
  for (const step of path) {
    const found = words.findIndex(([word], index) => index >= at && step.test(word?.text ?? ''));
    if (found === -1) return [];
    at = found + 1;
  }
  const rest: Alternatives[] = [];
  for (let index = at; index < words.length; index += 1) {
    const text = words[index]?.[0]?.text ?? '';
    if (/^[<>]/.test(text)) break;
    // An option takes the next word unless it brings its value along, or is a switch.
    if (text.startsWith('-'))
      index +=
        text.includes('=') || /^--?(?:if-not-exists|f|v|q|d|D|regex|quiet|help|verbose)$/.test(text) ? 0 : 1;
    else rest.push(words[index] ?? []);
  }
  return rest;
}

/**
 * Confluent's REST proxy: `/topics/orders` with its own content type, `/v3/clusters/…/topics/orders/records`.
 */
function restTopics(words: Command): readonly Alternatives[] {
  const isRest = words.some(([word]) => /application\/vnd\.kafka|\/v3\/clusters\//.test(word?.text ?? ''));
  return !isRest
    ? []
    : words.flatMap(([word]) => {
        const [url = '', topic] = /^\S+\/topics\/([\w.-]+)/.exec(word?.text ?? '') ?? [];
        if (word === undefined || topic === undefined) return [];
        const start = word.start + url.length - topic.length;
        return [[{ text: topic, start, isUnknown: false }]];
      });
}

/** `-t orders`, `-torders`, `-G group orders payments`. */
function kcatTopics(words: Command): readonly Alternatives[] {
  return words.flatMap(([word], index) => {
    const text = word?.text ?? '';
    if (text === '-t') return words.slice(index + 1, index + 2);
    if (/^-[A-Z]*t./.test(text) && word !== undefined) {
      const value = text.replace(/^-[A-Z]*t/, '');
      return [[{ ...word, text: value, start: word.start + text.length - value.length }]];
    }
    if (text !== '-G') return [];
    let end = index + 2;
    while (end < words.length && words[end]?.[0]?.text.startsWith('-') === false) end += 1;
    return words.slice(index + 2, end);
  });
}
